faultline_library(
  faultline_disk
  SRCS byte_ranges.cc cached_ranges.cc device.cc directory_durability.cc directory_tree.cc disk_core.cc disk_damage.cc
       disk_events.cc disk_faults.cc disk_names.cc disk_settling.cc disk_write_back.cc
       extent_map.cc page_cache.cc platter.cc power_loss.cc sim_disk.cc write_back.cc
  HDRS byte_ranges.h cached_ranges.h data_op.h device.h directory_tree.h disk_config.h disk_core.h disk_events.h disk_faults.h
       extent_map.h page_cache.h platter.h power_loss.h power_loss_events.h recent_writes.h sim_disk.h
       write_back.h
  DEPS faultline_history faultline_kernel)
