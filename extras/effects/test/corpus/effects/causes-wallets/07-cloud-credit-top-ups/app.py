"""Cloud credit top-ups."""
import os
import sys
import uuid

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, call, lock, route, serve

db = Postgres(
    accounts="id TEXT PRIMARY KEY, balance INTEGER",
    transactions="id TEXT PRIMARY KEY, order_id TEXT, account TEXT, amount INTEGER, status TEXT, charge TEXT",
)


@route("POST /accounts")
def open_account(body):
    db.add("accounts", id=body["id"], balance=body["balance"])
    return db.get("accounts", body["id"])


@route("POST /topups")
def top_up(body):
    account = db.get("accounts", body["account"])
    id = uuid.uuid4().hex
    db.add("transactions", id=id, order_id=body["order_id"], account=account["id"], amount=body["amount"], status="created")
    charge = call("/charges", {"order_id": body["order_id"], "transaction": id, "amount": body["amount"]})
    db.set("transactions", id, charge=charge["id"])
    return db.get("transactions", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] != "charge.succeeded":
        return
    with lock(body["transaction"]), db.tx():
        row = db.get("transactions", body["transaction"])
        if row["status"] == "created":
            db.set("transactions", row["id"], status="succeeded")
            db.adjust("accounts", row["account"], "balance", row["amount"])


serve()
