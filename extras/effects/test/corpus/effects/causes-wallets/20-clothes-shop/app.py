"""Clothes shop."""
import os
import sys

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


@route("POST /orders/:id/refunds")
def refund(body, id):
    refund_id, amount = body["id"], body["amount"]
    with lock(id):
        order = db.get("orders", id)
        if order["status"] != "paid":
            raise Refuse(409, "not paid")
        db.add("refunds", id=refund_id, order_id=id, amount=amount)
        row = db.get("refunds", refund_id)
        if not row["reference"]:
            request = {"order_id": id, "charge": order["charge"], "amount": row["amount"]}
            try:
                result = call("/refunds", request, key=f"refund-{refund_id}")
            except ProviderError:
                db.run("DELETE FROM refunds WHERE id = ?", row["id"])
                raise
            db.set("refunds", refund_id, reference=result["id"])
        return db.get("refunds", refund_id)


@route("POST /webhook")
def webhook(body):
    if body["type"] != "refund.created":
        return
    order, reference = db.get("orders", body["order_id"]), str(body["refund"])
    if not db.run("SELECT id FROM refunds WHERE reference = ?", reference):
        db.add("refunds", id=f"gateway-{reference}", order_id=order["id"], amount=body["amount"], reference=reference)


serve()
