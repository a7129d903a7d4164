"""
A model-written shop. Without an argument it is the server. With `work` it is the worker, which looks for queued orders every POLL
seconds, by default twice a minute, and picks the item of each, which takes PICK seconds. With STYLE=wrong, the pick and the order's
new state are two transactions.

An order that was picked can be queued again for another pick, and that request responds with 200. A sign-up responds with 202, and
leaves nothing to do. A cancel always succeeds, and takes back the pick if there is one.

A reservation also responds with 202 and has no job. It lasts five seconds. A later order is accepted but never picked. A later
collection is refused, or with STYLE=wrong picks an item without an order. With BEAT, the worker stamps a row every so many seconds.
With CARRIER_URL, it buys a label for each pick. An order responds with STATUS, by default 202.
"""
import os
import sys
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2

connection = psycopg2.connect(os.environ["DATABASE_URL"])
connection.autocommit = True
db = connection.cursor()
reserved_until = {}


def has_lapsed(order):
    return order in reserved_until and time.time() > reserved_until[order]


def queue(order):
    state = "lapsed" if has_lapsed(order) else "queued"
    db.execute("insert into orders values (%s, %s) on conflict do nothing", (order, state))
    return int(os.environ.get("STATUS", 202))


def pick_again(order):
    db.execute("update orders set state = 'queued' where id = %s and state = 'picked'", (order,))
    return 200 if db.rowcount > 0 else 400


def cancel(order):
    db.execute("update orders set state = 'cancelled' where id = %s and state = 'queued'", (order,))
    if db.rowcount == 0:
        db.execute("delete from picks where id = %s", (order,))
    return 200


def ship(order):
    db.execute("update orders set state = 'shipped' where id = %s and state <> 'queued'", (order,))
    return 200 if db.rowcount > 0 else 400


def reserve(order):
    db.execute("insert into reservations values (%s)", (order,))
    reserved_until[order] = time.time() + 5
    return 202


def collect(order):
    if not has_lapsed(order):
        db.execute("insert into orders values (%s, 'picked')", (order,))
    elif os.environ["STYLE"] == "right":
        return 410
    db.execute("insert into picks values (%s)", (order,))
    return 200


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, action, order = self.path.split("/")
        handlers = {
            "order": queue,
            "pick-again": pick_again,
            "cancel": cancel,
            "ship": ship,
            "sign-up": lambda _: 202,
            "reserve": reserve,
            "collect": collect,
        }
        self.send_response(handlers[action](order))
        self.end_headers()


def pick(order):
    mark = "update orders set state = 'picked' where id = %s and state = 'queued' returning id"
    if os.environ["STYLE"] == "wrong":
        db.execute("insert into picks values (%s)", (order,))
        db.execute(mark, (order,))
    else:
        db.execute(f"with picked as ({mark}) insert into picks select id from picked", (order,))


def pause(seconds):
    beat = float(os.environ.get("BEAT", seconds))
    for _ in range(round(seconds / beat)):
        if "BEAT" in os.environ:
            db.execute("update workers set seen = now()")
        time.sleep(beat)


def work():
    while True:
        db.execute("select id from orders where state = 'queued'")
        for (order,) in db.fetchall():
            if "PICK" in os.environ:
                db.execute("select state from orders where id = %s", (order,))
                time.sleep(float(os.environ["PICK"]))
            if "CARRIER_URL" in os.environ:
                urllib.request.urlopen(os.environ["CARRIER_URL"] + "/labels", b"{}").read()
            pick(order)
        pause(float(os.environ.get("POLL", 30)))


if "work" in sys.argv:
    work()
else:
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
