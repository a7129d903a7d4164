"""
A model-written shop on Stripe Checkout without a webhook. A checkout holds a seat for five minutes, and responds with STATUS. The
return page sells the seat if it is still held. With `work` it is the worker, which lets holds expire every ten seconds.
With STYLE=wrong, the return page responds with success and books nothing. With RECONCILE, the worker also asks the provider about
every held seat once a minute, and sells those that are paid. With MAIL, it notes a mail for each new hold every MAIL seconds.
With RESEAT, a buyer whose hold has expired gets another seat. With STYLE=split, the sale of a held seat takes two transactions, and a
repeat after the first responds with success. The choice of a meal always succeeds.
"""
import itertools
import json
import os
import sys
import time
import urllib.parse
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2

connection = psycopg2.connect(os.environ["DATABASE_URL"])
connection.autocommit = True
db = connection.cursor()
SESSIONS = os.environ["STRIPE_URL"] + "/v1/checkout/sessions"


def checkout(order):
    form = {
        "mode": "payment",
        "client_reference_id": order,
        "line_items[0][quantity]": 1,
        "line_items[0][price_data][currency]": "eur",
        "line_items[0][price_data][unit_amount]": 900,
    }
    request = urllib.request.Request(SESSIONS, urllib.parse.urlencode(form).encode(), {"Idempotency-Key": order})
    session = json.load(urllib.request.urlopen(request))["id"]
    hold = "insert into holds values (%s, 'held', %s, %s) on conflict do nothing"
    db.execute(hold, (order, time.time() + 300, session))
    return int(os.environ["STATUS"])


def confirm(order):
    db.execute("select session from holds where id = %s", (order,))
    session = json.load(urllib.request.urlopen(f"{SESSIONS}/{db.fetchone()[0]}"))
    if session["payment_status"] != "paid":
        return 402
    if os.environ["STYLE"] == "wrong":
        return 200
    if "RESEAT" in os.environ:
        db.execute("update holds set state = 'sold', until = null where id = %s and state = 'expired'", (order,))
        if db.rowcount > 0:
            return 200
    if os.environ["STYLE"] == "split":
        db.execute("update holds set state = 'selling' where id = %s and state = 'held'", (order,))
        if db.rowcount == 0:
            return 200
    db.execute("update holds set state = 'sold' where id = %s and state <> 'expired'", (order,))
    return 200 if db.rowcount > 0 else 410


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, action, order = self.path.split("/")
        self.send_response({"checkout": checkout, "confirm": confirm, "meal": lambda _: 200}[action](order))
        self.end_headers()


def reconcile():
    db.execute("select id from holds where state = 'held'")
    for (order,) in db.fetchall():
        confirm(order)


def mail():
    db.execute("select id from holds where not mailed")
    for (order,) in db.fetchall():
        db.execute("update holds set mailed = true where id = %s", (order,))


def work():
    for turn in itertools.count():
        db.execute("update holds set state = 'expired' where state = 'held' and until < %s", (time.time(),))
        if "RECONCILE" in os.environ and turn % 6 == 0:
            reconcile()
        if "MAIL" in os.environ and turn * 10 % int(os.environ["MAIL"]) == 0:
            mail()
        time.sleep(10)


if "work" in sys.argv:
    work()
else:
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
