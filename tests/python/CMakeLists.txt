# SPDX-License-Identifier: Apache-2.0
# Tests of the Python module.
faultline_script_test(python ${pytest} PARTS module project wheel deploy LABELS python NEEDS python TIMEOUT 600)
faultline_script_test(python.short ${pytest} module/runs_test.py LABELS python NEEDS python)
# It needs a WebAssembly module, which `./dev browser` builds.
faultline_script_test(python ${pytest} PARTS laptop LABELS python browser NEEDS python TIMEOUT 1200)
