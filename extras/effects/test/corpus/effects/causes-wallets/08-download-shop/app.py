"""Download shop."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, Refuse, call, lock, route, serve

db = Postgres(
    orders="id TEXT PRIMARY KEY, amount INTEGER, status TEXT, charge TEXT",
)


@route("POST /orders")
def purchase(body):
    id = body["id"]
    with lock(id):
        db.add("orders", id=id, amount=body["amount"], status="pending")
        order = db.get("orders", id)
        if order["status"] == "pending":
            charge = call("/charges", {"order_id": id, "amount": order["amount"]}, key=f"charge-{id}")
            db.set("orders", id, status="paid", charge=charge["id"])
        return db.get("orders", id)


def gateway_refund(order):
    request = {"order_id": order["id"], "charge": order["charge"], "amount": order["amount"]}
    try:
        call("/refunds", request, key=f"refund-{order['id']}")
    except ProviderError as error:
        print(order["id"], error)


@route("POST /orders/:id/refund")
def refund(body, id):
    with lock(id):
        order = db.get("orders", id)
        if order["status"] == "pending":
            raise Refuse(409, "not paid")
        if order["status"] == "paid":
            gateway_refund(order)
            db.set("orders", id, status="refunded")
        return db.get("orders", id)


serve()
