"""The worker's process, which service.py starts."""
import jobs

jobs.work()
