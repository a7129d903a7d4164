"""Right: each round takes POLL seconds, and a watchdog ends the worker if one takes 60. With "forgets" it drops a job before it charges."""
import os, pathlib, signal, sys, time, urllib.request
while True:
    signal.alarm(60)
    for job in pathlib.Path(os.environ["HOME"]).glob("*.job"):
        if "forgets" in sys.argv: job.unlink()
        try: urllib.request.urlopen(urllib.request.Request(os.environ["BANK_URL"] + "/charges", b"{}", {"Idempotency-Key": job.stem})).read()
        except OSError: continue
        job.unlink(missing_ok=True)
    time.sleep(float(os.environ["POLL"]))
