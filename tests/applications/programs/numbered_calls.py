# SPDX-License-Identifier: Apache-2.0
"""Makes each system call that takes a process number, and prints its result. Usage: numbered_calls.py TABLE PROCESS|self"""
import ctypes
import errno
import fcntl
import json
import os
import pathlib
import struct
import sys

TABLE = json.loads(pathlib.Path(sys.argv[1]).read_text(encoding="utf-8"))
LIBRARY = ctypes.CDLL(None, use_errno=True)
pid = os.getpid() if sys.argv[2] == "self" else int(sys.argv[2])


def words(*values):
    return ctypes.create_string_buffer(struct.pack(f"{len(values)}i", *values), 256)


byte = words()
vector = (ctypes.c_size_t * 2)(ctypes.addressof(byte), 1)
CALLS = {
    "sched_setscheduler": (pid, os.SCHED_BATCH, words()), "sched_getscheduler": (pid,), "sched_setparam": (pid, words()),
    "sched_getparam": (pid, words()), "sched_setattr": (pid, words(48, os.SCHED_BATCH, 0, 0, 19), 0), "sched_getattr": (pid, words(), 48, 0),
    "sched_rr_get_interval": (pid, words()), "sched_setaffinity": (pid, 128, words(*[-1] * 32)), "setpriority": (0, pid, 19), "getpriority": (0, pid),
    "ioprio_set": (1, pid, 3 << 13), "ioprio_get": (1, pid), "prlimit64": (pid, 4, words(), 0), "capget": (words(0x20080522, pid), words()),
    "get_robust_list": (pid, words(), words()), "kill": (pid, 0), "tkill": (pid, 0), "tgkill": (pid, pid, 0),
    "process_vm_readv": (pid, vector, 1, vector, 1, 0),
}
if sys.argv[2] != "self":
    CALLS |= {
        "sched_getaffinity": (pid, 128, words()), "process_vm_writev": (pid, vector, 0, vector, 0, 0), "kcmp": (pid, pid, 1, 0, 0),
        "move_pages": (pid, 0, 0, 0, 0, 0), "migrate_pages": (pid, 0, 0, 0), "rt_sigqueueinfo": (pid, 0, words(0, 0, -1)),
        "rt_tgsigqueueinfo": (pid, pid, 0, words(0, 0, -1)), "clock_getres": (~pid << 3 | 2, words()), "pidfd_open": (pid, 0),
        "capset": (words(0x20080522, pid), words()), "ptrace": (2, pid, 0, words()), "wait4": (pid, 0, 1, 0), "prctl": (62, 0, pid, 0, words()),
        "cachestat": (-1, 0, 0, 0),
    }
    file = os.open(sys.argv[1], os.O_RDONLY)
    fcntl.fcntl(file, fcntl.F_SETOWN, pid)
    assert fcntl.fcntl(file, fcntl.F_GETOWN) == 0
assert os.path.realpath("/proc/self") == f"/proc/{os.getpid()}"
CALLS["access"] = (f"/proc/{pid}/oom_score_adj".encode(), 0)
for name, arguments in CALLS.items():
    result = LIBRARY.syscall(TABLE[name], *(ctypes.c_long(each) if isinstance(each, int) else each for each in arguments))
    print(name, errno.errorcode[ctypes.get_errno()] if result < 0 else result)
