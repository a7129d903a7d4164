"""
A model-written shop with a mistake: after it has queued the job, it writes "accepted", even over the worker's "paid". GAP is the
time between the two. With `work` it is the worker, which takes LAG seconds from seeing a job to its first call. With LOOKS_FIRST,
that call is a statement. A note is another request, which takes a moment.
"""
import os
import sys
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2


def connect():
    connection = psycopg2.connect(os.environ["DATABASE_URL"])
    connection.autocommit = True
    return connection.cursor()


def pay(db, order):
    db.execute("insert into orders values (%s, 'new', false) on conflict do nothing", (order,))
    if db.rowcount > 0:
        time.sleep(float(os.environ["GAP"]))
        db.execute("update orders set state = 'accepted' where id = %s", (order,))
    return 202


def note(db, order):
    db.execute("insert into notes values (%s) on conflict do nothing", (order,))
    time.sleep(0.8)
    return 200


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, action, order = self.path.split("/")
        self.send_response({"pay": pay, "note": note}[action](connect(), order))
        self.end_headers()


def work():
    db = connect()
    while True:
        db.execute("select id from orders where not done")
        for (order,) in db.fetchall():
            time.sleep(float(os.environ["LAG"]))
            if "LOOKS_FIRST" in os.environ:
                db.execute("select state from orders where id = %s", (order,))
            charge = urllib.request.Request(os.environ["BANK_URL"] + "/charges", b"{}", {"Idempotency-Key": order})
            urllib.request.urlopen(charge).read()
            db.execute("update orders set state = 'paid', done = true where id = %s", (order,))
        time.sleep(0.02)


if "work" in sys.argv:
    work()
else:
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
