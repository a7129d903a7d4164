"""Storefront payment app."""
import os
import sys
import uuid

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, Refuse, call, lock, route, serve

db = Postgres(
    orders="id TEXT PRIMARY KEY, amount INTEGER, status TEXT, charge TEXT",
    refunds="id TEXT PRIMARY KEY, order_id TEXT, amount INTEGER, reference TEXT",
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


def gateway(path, request):
    key = uuid.uuid4().hex
    try:
        return call(path, request, key=key)
    except ProviderError as error:
        if error.status and error.status < 500:
            raise
        return call(path, request, key=key)


@route("POST /webhook")
def webhook(body):
    if body["type"] != "refund.requested":
        return
    id, amount = body["id"], body["amount"]
    order = db.get("orders", body["order_id"])
    if order["status"] != "paid":
        raise Refuse(409, "not paid")
    refund = gateway("/refunds", {"order_id": order["id"], "charge": order["charge"], "amount": amount})
    db.add("refunds", id=id, order_id=order["id"], amount=amount, reference=refund["id"])


serve()
