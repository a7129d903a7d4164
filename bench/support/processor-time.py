"""
Runs a command, and prints last on stderr the processor seconds of all that it has started, also of the processes that lose their parent.
The line before that has the exit code of the command.
"""
import ctypes, os, sys

PR_SET_CHILD_SUBREAPER = 36

ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)
command = os.spawnvp(os.P_NOWAIT, sys.argv[1], sys.argv[1:])
statuses = {}
try:
    while True:
        pid, status = os.wait()
        statuses.setdefault(pid, status)
except ChildProcessError:
    times = os.times()
    print(os.waitstatus_to_exitcode(statuses[command]), file=sys.stderr)
    print(times.children_user + times.children_system, file=sys.stderr)
