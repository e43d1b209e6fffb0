# SPDX-License-Identifier: Apache-2.0
# schema/ is what a scenario file says; it links no simulator and no broker.
faultline_add_folders(yaml schema run repair)
