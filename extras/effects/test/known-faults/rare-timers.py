"""Runs the app.py of the current folder, with timers that fire twenty times less often."""
import runpy
import sys

sys.path.insert(0, "..")
import kit

every = kit.every
kit.every = lambda seconds, job: every(20 * seconds, job)
runpy.run_path("app.py", run_name="__main__")
