"""
A model-written shop whose queue is a table. Without an argument it is the server, and with `work` the worker, which looks for a job
every POLL seconds. HABITS names what it does beside that:

  heartbeat     a thread of the worker updates a row three times a second
  pings         a thread of the worker reads /health of the bank three times a second
  two-steps     the first job only queues a second one, which charges
  slow-response the server sends a mail for two seconds, after it has queued the job
  slow-commit   the server takes half a second between queuing the job and its commit
  one-job       the worker ends after each job, and leaves its next start to a supervisor
  next-poll     after an error the worker leaves the job for its next poll
  new-key       a mistake: each try has a new key
  queues-early  a mistake: the job is queued before the order is committed, and a job without an order is dropped
  late-retry    a mistake: after an error the worker waits for four seconds, and charges under a new key
  labours       after an error the worker computes for eight seconds, with short pauses, as it may on a busy machine
  backs-off     after an error of the database, the worker waits for more than a second, and connects anew
  reports       for four seconds before it charges, the job writes its progress to a row
  slow-receipt  the worker writes a receipt five seconds after it has removed the job
"""
import os
import sys
import threading
import time
import urllib.error
import urllib.request
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

HABITS = os.environ["HABITS"].split()
BANK = os.environ["BANK_URL"]
DECLINED = 402


def connect(autocommit=True):
    connection = psycopg2.connect(os.environ["DATABASE_URL"])
    connection.autocommit = autocommit
    return connection.cursor()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.path.split("/")[-1]
        db = connect(autocommit=False)
        db.execute("insert into orders values (%s) on conflict do nothing", (order,))
        queue = connect() if "queues-early" in HABITS else db
        queue.execute("insert into jobs (id) values (%s) on conflict do nothing", (order,))
        if "slow-commit" in HABITS:
            time.sleep(0.5)
        db.connection.commit()
        open(os.path.join(os.environ["HOME"], "queued"), "w").close()
        if "slow-response" in HABITS:
            time.sleep(2)
        self.send_response(202)
        self.end_headers()


def charge(order):
    """Returns whether the bank has given a clear response."""
    key = str(uuid.uuid4()) if "late-retry" in HABITS or "new-key" in HABITS else order
    try:
        urllib.request.urlopen(urllib.request.Request(BANK + "/charges", b"{}", {"Idempotency-Key": key})).read()
        return True
    except OSError as error:
        return getattr(error, "code", None) == DECLINED


def labour():
    for _ in range(10):
        until = time.monotonic() + 0.7
        while time.monotonic() < until:
            pass
        time.sleep(0.1)


def report_progress():
    progress = connect()
    for _ in range(20):
        progress.execute("update workers set seen = now()")
        time.sleep(0.2)


def repeat_in_thread(act):
    def repeat():
        while True:
            try:
                act()
            except (OSError, psycopg2.Error):
                pass
            time.sleep(0.3)

    threading.Thread(target=repeat, daemon=True).start()


def work():
    db = connect()
    if "heartbeat" in HABITS:
        beats = connect()
        repeat_in_thread(lambda: beats.execute("update workers set seen = now()"))
    if "pings" in HABITS:
        repeat_in_thread(lambda: urllib.request.urlopen(BANK + "/health").read())
    while True:
        db.execute("select id, step from jobs")
        for order, step in db.fetchall():
            if "two-steps" in HABITS and step == 1:
                db.execute("update jobs set step = 2 where id = %s", (order,))
                continue
            if "next-poll" in HABITS:
                if charge(order):
                    db.execute("delete from jobs where id = %s", (order,))
                continue
            db.execute("select id from orders where id = %s", (order,))
            if "reports" in HABITS:
                report_progress()
            while db.rowcount > 0 and not charge(order):
                if "labours" in HABITS:
                    labour()
                time.sleep(4 if "late-retry" in HABITS else 0.05)
            db.execute("delete from jobs where id = %s", (order,))
            if "slow-receipt" in HABITS:
                time.sleep(5)
                db.execute("insert into receipts values (%s)", (order,))
            if "one-job" in HABITS:
                return
        time.sleep(float(os.environ["POLL"]))


def work_with_backoff():
    while True:
        try:
            work()
        except psycopg2.Error:
            time.sleep(1.2)


if "work" in sys.argv:
    work_with_backoff() if "backs-off" in HABITS else work()
else:
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
