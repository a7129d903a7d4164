"""Coin wallet."""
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


def submit(payment):
    id = payment["id"]
    request = {"payment_id": id, "payee": payment["payee"], "amount": payment["amount"]}
    try:
        call("/transactions", request, key=f"tx-{id}")
    except ProviderError:
        with db.tx():
            db.set("payments", id, status="failed")
            db.adjust("accounts", payment["account"], "balance", payment["amount"])
    else:
        db.set("payments", id, status="sent")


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
