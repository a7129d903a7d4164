"""Merchandise shop."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, call, lock, route, serve

db = Postgres(
    orders="id TEXT PRIMARY KEY, amount INTEGER, status TEXT, payment TEXT",
)


@route("POST /orders")
def checkout(body):
    id = body["id"]
    db.add("orders", id=id, amount=body["amount"], status="pending")
    order = db.get("orders", id)
    if not order["payment"]:
        payment = call("/payments", {"order_id": id, "amount": order["amount"]}, key=f"payment-{id}")
        db.set("orders", id, payment=payment["id"])
    return db.get("orders", id)


@route("POST /webhook")
def webhook(body):
    with lock(body["order_id"]):
        order = db.get("orders", body["order_id"])
        if body["type"] == "payment.succeeded":
            if order["status"] in ("pending", "payment_failed"):
                db.set("orders", order["id"], status="paid")
        elif body["type"] == "payment.failed":
            db.set("orders", order["id"], status="payment_failed")


serve()
