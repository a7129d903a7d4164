"""
A model-written shop with one seat, which is held for five minutes. Without an argument it is the server. With `work` it is the
worker, which has no queue: twice a minute it looks for holds that have lapsed. With STYLE=wrong, a repeated request holds the seat again.
With STYLE=twice, even one request holds it twice.
STATUS is the status of a hold that succeeds. A sign-up responds with 202, and leaves nothing to do.
"""
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2

connection = psycopg2.connect(os.environ["DATABASE_URL"])
connection.autocommit = True
db = connection.cursor()


def hold(order):
    db.execute("select id from holds where state <> 'expired'")
    holders = [] if os.environ["STYLE"] == "wrong" else [row[0] for row in db.fetchall()]
    if not holders:
        for _ in range(2 if os.environ["STYLE"] == "twice" else 1):
            db.execute("insert into holds values (%s, 'held', %s)", (order, time.time() + 300))
    return int(os.environ.get("STATUS", 200)) if holders in ([], [order]) else 400


def confirm(order):
    db.execute("update holds set state = 'sold' where id = %s and state <> 'expired'", (order,))
    return 200 if db.rowcount > 0 else 410


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, action, order = self.path.split("/")
        self.send_response({"hold": hold, "confirm": confirm, "sign-up": lambda _: 202}[action](order))
        self.end_headers()


def work():
    while True:
        db.execute("select id from holds where state = 'held' and until < %s", (time.time(),))
        for (order,) in db.fetchall():
            db.execute("update holds set state = 'expired' where id = %s and state = 'held'", (order,))
        time.sleep(30)


if "work" in sys.argv:
    work()
else:
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
