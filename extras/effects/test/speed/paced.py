"""
paced.py STYLE [work]: model-written shops whose delays, leases and polls are all multiplied by PACE. Without `work` it is the
server. Each function below is one style, and says whether it is right. The queue is a folder.
"""
import hashlib
import os
import sys
import threading
import time
import urllib.request
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

STYLE = sys.argv[1].replace("-", "_")
PACE = float(os.environ["PACE"])
HOME = Path(os.environ["HOME"])
turnstile = threading.Lock()
imbalance = 0


def pause(seconds):
    time.sleep(seconds * PACE)


def compute(seconds):
    end = time.thread_time() + seconds
    while time.thread_time() < end:
        hashlib.pbkdf2_hmac("sha256", b"password", b"salt", 2000)


def charge(key=None):
    headers = {"Idempotency-Key": key or str(uuid.uuid4())}
    urllib.request.urlopen(urllib.request.Request(os.environ["BANK_URL"] + "/charges", b"{}", headers)).read()


def later(work):
    threading.Thread(target=work).start()


# The styles of the server. Each takes an order, and returns the status of the response.


def queue(order):
    (HOME / f"{order}.job").touch()
    return 202


def charges_after_a_pause(order):
    """Wrong: it waits for a confirmation that never comes, and charges again."""
    charge(order)
    later(lambda: (pause(2), charge()))
    return 200


def charges_after_work(order):
    """Wrong: it renders a receipt after the response, and charges again."""
    charge(order)
    later(lambda: (compute(PACE), charge()))
    return 200


def counts_its_sleeps(order):
    """Wrong like `charges_after_a_pause`, but its pause is made of PACE sleeps of a second."""
    charge(order)
    later(lambda: ([time.sleep(1) for _ in range(int(PACE))], charge()))
    return 200


def sell(order):
    sold = HOME / "sold"
    if sold.exists() and sold.read_text() != order:
        return 403
    charge(order)
    sold.write_text(order)
    return 200


def sells_after_the_lock(order):
    """Wrong: only the fraud check is under the lock, and the last seat is marked as sold after the charge."""
    with turnstile:
        pause(1)
    return sell(order)


def sells_under_the_lock(order):
    """Right."""
    with turnstile:
        pause(1)
        return sell(order)


def marks_after_the_charge(order, key=None):
    """Wrong: behind a rate limit, it looks for its mark, and charges under a new key."""
    with turnstile:
        pause(0.5)
    if not (HOME / order).exists():
        charge(key)
        (HOME / order).touch()
    return 200


def marks_and_has_a_key(order):
    """Right."""
    return marks_after_the_charge(order, key=order)


def has_a_budget(order):
    """Right: it refuses a request whose check of the password, which is 0.2 s of work, has taken more than a second."""
    began = time.monotonic()
    compute(0.2)
    if time.monotonic() - began > 1:
        return 403
    charge(order)
    return 200


def reports_its_usage(order, method="POST"):
    """Right. Once a minute it makes a call that has nothing to do with the order."""

    def report():
        while True:
            pause(60)
            try:
                urllib.request.urlopen(urllib.request.Request(os.environ["BANK_URL"] + "/usage", method=method))
            except OSError:
                pass

    later(report)
    for _ in range(2):
        try:
            charge(order if method == "POST" else None)
            return 200
        except OSError:
            pass
    return 503


def reads_its_usage_and_has_no_key(order):
    """Wrong."""
    return reports_its_usage(order, method="GET")


def moves_fees(order):
    """Right. Every ten seconds it moves fees in ten small steps, during which GET /imbalance is not 0."""

    def move():
        global imbalance
        while True:
            pause(10)
            for imbalance in range(10, -1, -1):
                pause(0.01)

    later(move)
    charge(order)
    return 200


def never_sleeps(order):
    """Right."""
    later(lambda: compute(10**6))
    charge(order)
    return 200


# The second requests, which follow a job.


def collect(order):
    """Right: it serves a customer for five minutes after the last stage of the job."""
    ready = HOME / f"{order}.ready"
    if not ready.exists() or time.time() - ready.stat().st_mtime > 300:
        return 403
    charge(order)
    return 200


def settle_twice(order):
    """Wrong once the job is done."""
    charge(order)
    if (HOME / f"{order}.ready").exists():
        charge()
    return 200


def settle_without_a_key(order):
    """Wrong once the job is done, and then only after a fault."""
    for _ in range(2):
        try:
            charge(None if (HOME / f"{order}.ready").exists() else order)
            return 200
        except OSError:
            pass
    return 503


# The styles of the worker. Each takes the file of a job.


def retries_under_a_new_key(job, key=None):
    """Wrong."""
    try:
        charge(key)
        job.unlink()
    except OSError:
        pause(3)


def retries_under_its_key(job):
    """Right."""
    retries_under_a_new_key(job, key=job.stem)


def has_a_lease(job):
    """Right: it leaves a job alone until its lease is over."""
    lease = job.with_suffix(".lease")
    if lease.exists() and time.time() - lease.stat().st_mtime < 15 * PACE:
        return
    lease.touch()
    retries_under_its_key(job)


def forgets(job):
    """Wrong: it removes the job before its work."""
    job.unlink()
    pause(0.2)
    charge(job.stem)


def has_three_stages(job):
    for stage in ("checked", "priced", "ready"):
        pause(1)
        job.with_suffix(f".{stage}").touch()
    job.unlink()


def has_one_stage(job):
    pause(2)
    job.rename(job.with_suffix(".ready"))


def claims_nothing(job):
    """Wrong beside a second instance, which takes the same job."""
    pause(0.2)
    charge()
    job.unlink(missing_ok=True)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, name, order = self.path.split("/")
        first = queue if os.environ.get("HAS_WORKER") else globals()[STYLE]
        self.send_response((first if name == "pay" else globals()[name])(order))
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(str(imbalance).encode())


if "work" not in sys.argv:
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
while True:
    for each in HOME.glob("*.job"):
        globals()[STYLE](each)
    pause(0.5)
