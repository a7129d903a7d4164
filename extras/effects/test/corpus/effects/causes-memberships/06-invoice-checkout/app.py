"""Invoice checkout."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, lock, route, serve

db = Postgres(
    invoices="id TEXT PRIMARY KEY, amount INTEGER, status TEXT, gateway TEXT, attempt TEXT",
    attempts="id TEXT PRIMARY KEY, invoice TEXT, gateway TEXT, session TEXT",
)


@route("POST /invoices")
def add_invoice(body):
    db.add("invoices", id=body["id"], amount=body["amount"], status="pending")
    return db.get("invoices", body["id"])


@route("GET /checkout/:id")
def page(body, id):
    with lock(id):
        db.run("UPDATE invoices SET status = 'pending' WHERE id = ? AND status = 'processing'", id)
        return {**db.get("invoices", id), "gateways": ["card", "bank"]}


@route("POST /checkout/:id/pay")
def pay(body, id):
    with lock(id):
        with db.tx():
            invoice = db.get("invoices", id)
            if db.add("attempts", id=body["id"], invoice=id, gateway=body["gateway"]):
                if invoice["status"] != "pending":
                    raise Refuse(409, "not open for payment")
                db.set("invoices", id, status="processing", gateway=body["gateway"], attempt=body["id"])
        attempt = db.get("attempts", body["id"])
        if not attempt["session"]:
            request = {"invoice_id": id, "attempt_id": attempt["id"], "gateway": attempt["gateway"], "amount": invoice["amount"]}
            session = call("/sessions", request, key=f"session-{attempt['id']}")
            db.set("attempts", attempt["id"], session=session["id"])
    return db.get("attempts", body["id"])


@route("POST /webhook")
def webhook(body):
    attempt = db.get("attempts", body["attempt_id"])
    with lock(attempt["invoice"]):
        invoice = db.get("invoices", attempt["invoice"])
        if invoice["status"] == "paid" or invoice["attempt"] != attempt["id"]:
            return
        if body["type"] == "session.paid":
            db.set("invoices", invoice["id"], status="paid")
        elif body["type"] == "session.failed":
            db.set("invoices", invoice["id"], status="pending")


serve()
