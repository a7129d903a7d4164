"""Lightning accounts."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import ProviderError, Refuse, SQLite, call, lock, route, serve

db = SQLite(
    accounts="id TEXT PRIMARY KEY, balance INTEGER",
    payments="id TEXT PRIMARY KEY, account TEXT, payee TEXT, amount INTEGER, status TEXT",
)


@route("POST /accounts")
def open_account(body):
    db.add("accounts", id=body["id"], balance=body["balance"])
    return db.get("accounts", body["id"])


def node_status(reference):
    try:
        return call(f"/payments/{reference}").get("status")
    except ProviderError:
        return None


def submit(payment):
    id = payment["id"]
    request = {"payment_id": id, "payee": payment["payee"], "amount": payment["amount"]}
    result = call("/payments", request, key=f"pay-{id}")
    settled = node_status(result["id"]) == "succeeded"
    with db.tx():
        db.set("payments", id, status="sent" if settled else "failed")
        if not settled:
            db.adjust("accounts", payment["account"], "balance", payment["amount"])


@route("POST /payments")
def pay(body):
    id = body["id"]
    with lock(id):
        if not db.find("payments", id):
            with db.tx():
                if db.get("accounts", body["account"])["balance"] < body["amount"]:
                    raise Refuse(409, "insufficient balance")
                db.add("payments", id=id, account=body["account"], payee=body["payee"], amount=body["amount"], status="pending")
                db.adjust("accounts", body["account"], "balance", -body["amount"])
        payment = db.get("payments", id)
        if payment["status"] == "pending":
            submit(payment)
        return db.get("payments", id)


serve()
