faultline_test(disk_test
  SRCS device_test.cc directory_tree_test.cc disk_core_test.cc disk_faults_test.cc
       disk_power_test.cc extent_map_test.cc page_cache_test.cc power_loss_test.cc sim_disk_test.cc
       write_back_test.cc
  DEPS faultline_disk
  LABELS unit property)
