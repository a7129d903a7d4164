"""Runs a command, and prints last on stderr the processor seconds of all that it has started, also of the processes that lose their parent."""
import ctypes, os, sys

PR_SET_CHILD_SUBREAPER = 36

ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)
os.spawnvp(os.P_NOWAIT, sys.argv[1], sys.argv[1:])
try:
    while True:
        os.wait()
except ChildProcessError:
    times = os.times()
    print(times.children_user + times.children_system, file=sys.stderr)
