"""Course billing."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, route, serve

db = Postgres(
    accounts="id TEXT PRIMARY KEY, credits INTEGER",
    orders="id TEXT PRIMARY KEY, account TEXT, amount INTEGER, status TEXT, charge TEXT, refunded INTEGER, refund TEXT",
)


def locked_order(id):
    db.run("SELECT id FROM orders WHERE id = ? FOR UPDATE", id)
    return db.get("orders", id)


@route("POST /orders")
def buy(body):
    id = body["id"]
    db.add("accounts", id=body["account"], credits=0)
    db.add("orders", id=id, account=body["account"], amount=body["amount"], status="pending", refunded=0)
    with db.tx():
        order = locked_order(id)
        if order["status"] == "pending":
            charge = call("/charges", {"order_id": id, "amount": order["amount"]}, key=f"charge-{id}")
            db.set("orders", id, status="paid", charge=charge["id"])
            db.adjust("accounts", order["account"], "credits", order["amount"])
    return db.get("orders", id)


@route("POST /orders/:id/refund")
def refund(body, id):
    amount = body["amount"]
    with db.tx():
        order = locked_order(id)
        if order["status"] == "pending" or not 0 < amount <= order["amount"]:
            raise Refuse(409, "not refundable")
        if order["status"] == "paid":
            reply = call("/refunds", {"order_id": id, "charge": order["charge"], "amount": amount})
            db.set("orders", id, status="refunded", refunded=amount, refund=reply["id"])
            db.adjust("accounts", order["account"], "credits", -amount)
    return db.get("orders", id)


serve()
