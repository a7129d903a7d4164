"""Course memberships."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, call, lock, route, serve

db = Postgres(
    orders="id TEXT PRIMARY KEY, member TEXT, amount INTEGER, status TEXT, payment TEXT",
    memberships="id TEXT PRIMARY KEY, member TEXT, subscription TEXT",
    events="id TEXT PRIMARY KEY, outcome TEXT",
)


@route("POST /orders")
def checkout(body):
    id = body["id"]
    db.add("orders", id=id, member=body["member"], amount=body["amount"], status="pending")
    order = db.get("orders", id)
    if not order["payment"]:
        payment = call("/payments", {"order_id": id, "amount": order["amount"]}, key=f"payment-{id}")
        db.set("orders", id, payment=payment["id"])
    return db.get("orders", id)


def activate(order, subscription_id):
    subscription = call(f"/subscriptions/{subscription_id}")
    with db.tx():
        db.add("memberships", id=order["id"], member=order["member"], subscription=subscription["id"])
        db.set("orders", order["id"], status="paid")


@route("POST /webhook")
def webhook(body):
    id = body["id"]
    if body["type"] != "checkout.completed":
        return
    order, subscription = db.get("orders", body["order_id"]), body["subscription"]
    with lock(id):
        if db.find("events", id):
            return
        try:
            activate(order, subscription)
        except Exception:
            db.add("events", id=id, outcome="error")
            raise
        db.add("events", id=id, outcome="ok")


serve()
