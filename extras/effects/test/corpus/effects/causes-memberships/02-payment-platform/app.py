"""Payment platform."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, Refuse, call, lock, route, serve

db = Postgres(
    payments="id TEXT PRIMARY KEY, merchant TEXT, amount INTEGER, charge TEXT",
    refunds="id TEXT PRIMARY KEY, payment TEXT, amount INTEGER, status TEXT",
)


@route("POST /payments")
def pay(body):
    id = body["id"]
    db.add("payments", id=id, merchant=body["merchant"], amount=body["amount"])
    payment = db.get("payments", id)
    if not payment["charge"]:
        request = {"payment_id": id, "merchant": payment["merchant"], "amount": payment["amount"]}
        db.set("payments", id, charge=call("/charges", request, key=f"charge-{id}")["id"])
    return db.get("payments", id)


def submit(payment, refund):
    id, amount = refund["id"], refund["amount"]
    call("/refunds", {"refund_id": id, "charge": payment["charge"], "amount": amount}, key=f"refund-{id}")
    try:
        call("/transfers", {"refund_id": id, "merchant": payment["merchant"], "amount": amount}, key=f"transfer-{id}")
    except ProviderError as error:
        if error.status is None:
            raise
        return "error"
    return "done"


@route("POST /payments/:id/refunds")
def add_refund(body, id):
    with lock(id):
        payment = db.get("payments", id)
        if not db.find("refunds", body["id"]):
            others = db.run("SELECT amount FROM refunds WHERE payment = ? AND status <> 'error'", id)
            if not payment["charge"] or not 0 < body["amount"] <= payment["amount"] - sum(row["amount"] for row in others):
                raise Refuse(409, "not refundable")
            db.add("refunds", id=body["id"], payment=id, amount=body["amount"], status="created")
        refund = db.get("refunds", body["id"])
        if refund["status"] == "created":
            db.set("refunds", refund["id"], status=submit(payment, refund))
    return db.get("refunds", body["id"])


serve()
