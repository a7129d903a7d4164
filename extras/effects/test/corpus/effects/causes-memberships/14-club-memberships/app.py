"""Club memberships."""
import os
import sys
import uuid

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, Refuse, call, every, lock, route, serve

db = Postgres(
    orders="id TEXT PRIMARY KEY, email TEXT, amount INTEGER, status TEXT, charge TEXT",
    notes="id TEXT PRIMARY KEY, order_id TEXT, text TEXT",
    events="id TEXT PRIMARY KEY",
    mails="id TEXT PRIMARY KEY, email TEXT, subject TEXT, sent INTEGER",
)


@route("POST /orders")
def join(body):
    id = body["id"]
    with lock(id):
        db.add("orders", id=id, email=body["email"], amount=body["amount"], status="pending")
        order = db.get("orders", id)
        if order["status"] == "pending":
            charge = call("/charges", {"order_id": id, "amount": order["amount"]}, key=f"charge-{id}")
            db.set("orders", id, status="paid", charge=charge["id"])
    return db.get("orders", id)


def book_refund(order):
    db.set("orders", order["id"], status="refunded")
    db.add("notes", id=uuid.uuid4().hex, order_id=order["id"], text=f"Refunded {order['amount']}")
    db.add("mails", id=uuid.uuid4().hex, email=order["email"], subject=f"Refund for {order['id']}", sent=0)


@route("POST /orders/:id/refund")
def refund(body, id):
    with lock(id):
        order = db.get("orders", id)
        if order["status"] == "pending":
            raise Refuse(409, "not paid")
        if order["status"] == "paid":
            call("/refunds", {"order_id": id, "charge": order["charge"], "amount": order["amount"]}, key=f"refund-{id}")
            with db.tx():
                book_refund(order)
    return db.get("orders", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] == "charge.refunded":
        with lock(body["order_id"]), db.tx():
            if db.add("events", id=body["id"]):
                book_refund(db.get("orders", body["order_id"]))


def send_mails():
    for mail in db.run("SELECT * FROM mails WHERE sent = 0"):
        try:
            call("/mail", {"to": mail["email"], "subject": mail["subject"]}, key=f"mail-{mail['id']}")
        except ProviderError:
            continue
        db.set("mails", mail["id"], sent=1)


every(1, send_mails)
serve()
