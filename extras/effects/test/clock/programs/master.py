"""Looks after its child as the master of gunicorn does: it checks every second, and exits with 1 if the child has been silent for 30 s."""
import mmap, os, struct, sys, time

beat = mmap.mmap(-1, 8)
beat[:] = struct.pack('d', time.monotonic())
master = os.getpid()
if os.fork() == 0:
    while os.getppid() == master:
        beat[:] = struct.pack('d', time.monotonic())
        time.sleep(15)
    sys.exit()
while time.monotonic() - struct.unpack('d', beat)[0] < 30:
    time.sleep(1)
sys.exit(1)
