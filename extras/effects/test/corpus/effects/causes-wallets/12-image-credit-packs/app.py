"""Image credit packs."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import SQLite, call, route, serve

db = SQLite(
    accounts="id TEXT PRIMARY KEY, balance INTEGER",
    orders="id TEXT PRIMARY KEY, account TEXT, amount INTEGER, status TEXT, payment TEXT",
)


@route("POST /accounts")
def open_account(body):
    db.add("accounts", id=body["id"], balance=body["balance"])
    return db.get("accounts", body["id"])


@route("POST /orders")
def checkout(body):
    id = body["id"]
    db.get("accounts", body["account"])
    db.add("orders", id=id, account=body["account"], amount=body["amount"], status="pending")
    order = db.get("orders", id)
    if not order["payment"]:
        payment = call("/payments", {"order_id": id, "amount": order["amount"]}, key=f"payment-{id}")
        db.set("orders", id, payment=payment["id"])
    return db.get("orders", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] == "checkout.completed":
        with db.tx():
            order = db.get("orders", body["order_id"])
            db.adjust("accounts", order["account"], "balance", order["amount"])
            db.set("orders", order["id"], status="paid")


serve()
