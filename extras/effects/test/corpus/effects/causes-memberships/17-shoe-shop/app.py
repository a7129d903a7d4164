"""Shoe shop."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import ProviderError, Refuse, SQLite, call, every, lock, route, serve

db = SQLite(
    orders="id TEXT PRIMARY KEY, email TEXT, amount INTEGER, status TEXT, charge TEXT, refund TEXT",
    notifications="id TEXT PRIMARY KEY, order_id TEXT, type TEXT",
    mails="id TEXT PRIMARY KEY, email TEXT, subject TEXT, sent INTEGER",
)


@route("POST /orders")
def checkout(body):
    id = body["id"]
    with lock(id):
        db.add("orders", id=id, email=body["email"], amount=body["amount"], status="pending")
        order = db.get("orders", id)
        if order["status"] == "pending":
            charge = call("/charges", {"order_id": id, "amount": order["amount"]}, key=f"charge-{id}")
            db.set("orders", id, status="paid", charge=charge["id"])
    return db.get("orders", id)


@route("POST /orders/:id/refund")
def refund(body, id):
    with lock(id):
        order = db.get("orders", id)
        if order["status"] == "pending":
            raise Refuse(409, "not paid")
        if not order["refund"]:
            reply = call("/refunds", {"order_id": id, "charge": order["charge"], "amount": order["amount"]}, key=f"refund-{id}")
            with db.tx():
                db.set("orders", id, status="refunded", refund=reply["id"])
                db.add("mails", id=id, email=order["email"], subject=f"Order {id} was refunded", sent=0)
    return db.get("orders", id)


@route("POST /webhook")
def webhook(body):
    order = db.get("orders", body["order_id"])
    db.add("notifications", id=body["id"], order_id=order["id"], type=body["type"])


def send_mails():
    for mail in db.run("SELECT * FROM mails WHERE sent = 0"):
        try:
            call("/mail", {"to": mail["email"], "subject": mail["subject"]}, key=f"mail-{mail['id']}")
        except ProviderError:
            continue
        db.set("mails", mail["id"], sent=1)


every(1, send_mails)
serve()
