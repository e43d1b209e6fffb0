# SPDX-License-Identifier: Apache-2.0
# Tests how errors are chosen, planted and judged; `./dev mutants` runs the campaigns.
foreach(part mutate coverage everywhere patches sources unpatched)
  faultline_script_test(mutants.${part} unittest ${part}_test LABELS unit)
endforeach()
