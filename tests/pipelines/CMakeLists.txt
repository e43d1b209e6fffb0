# SPDX-License-Identifier: Apache-2.0
# Two sites, Kafka Connect, MirrorMaker and tiered storage. `./dev pipelines` runs the tests that need a JVM.
if(NOT TARGET faultline_applications)
  return()
endif()
faultline_script_test(sites sites_test.py ${faultline} "${clients}" LABELS clients NEEDS clients/newest TIMEOUT 600 PROPERTIES COST 30)
faultline_script_test(sites.short sites_test.py ${faultline} "${clients}" Counts.test_everything_is_stranded_without_a_copier
  LABELS clients NEEDS clients/newest)
faultline_script_test(pipelines pipelines_test.py ${faultline} "${clients}" PARTS Mirror Connect Kafka
  LABELS pipelines other-registries NEEDS clients/newest TIMEOUT 1800)
