# SPDX-License-Identifier: Apache-2.0
faultline_test(deployments_test SRCS read_test.cc DEPS faultline_deployments LABELS unit)
faultline_fuzzer(deployment_files_fuzz SRCS files_fuzz.cc DEPS faultline_deployment_files)
faultline_script_test(cli.review review_test.py ${faultline} LABELS sim)
faultline_script_test(cli.review inputs_test.py ${faultline} PARTS Files LABELS sim)
faultline_script_test(cli.review inputs_test.py ${faultline} PARTS Rendering LABELS sim NEEDS renderers)
faultline_script_test(cli.review change_test.py ${faultline} PARTS Base TwoSteps OtherHarm Rollout Patch LABELS sim)
faultline_script_test(cli.review environments_test.py ${faultline} PARTS Placement Differences Bases Values LABELS sim)
