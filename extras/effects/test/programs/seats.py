"""Sells one seat, with SQLite in the journal mode JOURNAL. STYLE is one of:
racy: it looks whether the seat is free, and then inserts the sale.    locked: it does both in one transaction.
marks: it commits the mark of an order, and then its sale.             atomic: it commits both together.
late: like atomic, but a second after its response.
SERVER is threads, processes or single. With HEARTBEAT it also writes every second. With UNSUPERVISED it fails under the supervisor.
"""
import json
import os
import sqlite3
import threading
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer, ThreadingHTTPServer
from socketserver import ForkingMixIn

STYLE = os.environ["STYLE"]


def connected():
    db = sqlite3.connect(f"{os.environ['DIR']}/seats.db", timeout=30, isolation_level=None)
    db.execute(f"pragma journal_mode = {os.environ['JOURNAL']}")
    return closing(db)


def sell_last_seat(db, order):
    buyers = db.execute("select buyer from sales").fetchall()
    if not buyers:
        db.execute("insert into sales values (?)", [order])
    return 200 if buyers in ([], [(order,)]) else 410


def sell_once(db, order):
    if db.execute("insert or ignore into marks values (?)", [order]).rowcount == 1:
        db.execute("insert into sales values (?)", [order])
    return 200


def sell(order):
    with connected() as db:
        if STYLE not in ("racy", "marks"):
            db.execute("begin immediate")
        status = (sell_last_seat if STYLE in ("racy", "locked") else sell_once)(db, order)
        db.commit()
        return status


def is_supervised():
    with open(f"/proc/{os.getppid()}/comm") as parent:
        return parent.read() == "supervisor\n"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        if "UNSUPERVISED" in os.environ and is_supervised():
            return self.respond(400, {})
        order = self.path.split("/")[-1]
        if STYLE != "late":
            return self.respond(sell(order), {})
        threading.Timer(1, sell, [order]).start()
        self.respond(200, {})

    def do_GET(self):
        with connected() as db:
            rows = db.execute("select buyer from sales where buyer = ?", [self.path.split("/")[-1]]).fetchall()
        self.respond(200, [{"order": buyer} for (buyer,) in rows])

    def respond(self, status, body):
        self.rfile.read(int(self.headers.get("content-length", 0)))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_):
        pass


class ForkingServer(ForkingMixIn, HTTPServer):
    pass


def beat():
    while True:
        time.sleep(1)
        with connected() as db:
            db.execute("insert into beats values (1)")


with connected() as db:
    for table in ("sales (buyer)", "marks (buyer primary key)", "beats (beat)"):
        db.execute(f"create table if not exists {table}")
if "HEARTBEAT" in os.environ:
    threading.Thread(target=beat, daemon=True).start()
server = {"threads": ThreadingHTTPServer, "processes": ForkingServer, "single": HTTPServer}[os.environ.get("SERVER", "threads")]
server(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
