"""calls.py PID FILE: makes system calls that are aimed at a process and a file, and prints the error of each. Model-written."""
import ctypes, errno, os, signal, subprocess, sys

pid, path = int(sys.argv[1]), sys.argv[2].encode()
libc = ctypes.CDLL(None, use_errno=True)
REMOVEXATTRAT, PIDFD_GETFD, PTRACE_SEIZE = 466, 438, 0x4206


def error_of(result):
    return errno.errorcode[ctypes.get_errno()] if result < 0 else "done"


child = subprocess.Popen(["cat"], stdin=subprocess.PIPE, start_new_session=True)
os.killpg(child.pid, signal.SIGTERM)
print("child", child.wait())
print("probe", error_of(libc.kill(pid, 0)))
print("queue", error_of(libc.sigqueue(pid, signal.SIGUSR2, 0)))
print("thread", error_of(libc.tgkill(pid, pid, signal.SIGUSR2)))
print("ptrace", error_of(libc.ptrace(PTRACE_SEIZE, pid, 0, 0)))
print("descriptor", error_of(libc.syscall(PIDFD_GETFD, os.pidfd_open(pid), 1, 0)))
print("attribute", error_of(libc.syscall(REMOVEXATTRAT, -100, path, 0, b"user.note")))
