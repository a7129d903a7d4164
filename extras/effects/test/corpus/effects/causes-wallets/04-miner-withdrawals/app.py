"""Miner withdrawals."""
import os
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import ProviderError, SQLite, call, every, route, serve

db = SQLite(
    accounts="id TEXT PRIMARY KEY, balance INTEGER",
    withdrawals="id TEXT PRIMARY KEY, account TEXT, amount INTEGER, status TEXT, transfer TEXT",
)


@route("POST /accounts")
def open_account(body):
    db.add("accounts", id=body["id"], balance=body["balance"])
    return db.get("accounts", body["id"])


@route("POST /withdrawals")
def withdraw(body):
    db.get("accounts", body["account"])
    db.add("withdrawals", id=body["id"], account=body["account"], amount=body["amount"], status="pending")
    return db.get("withdrawals", body["id"])


def broadcast(row):
    request = {"withdrawal_id": row["id"], "account": row["account"], "amount": row["amount"]}
    while True:
        try:
            return call("/transfers", request, key=f"withdrawal-{row['id']}")
        except ProviderError as error:
            if error.status in (400, 402, 422):
                return None
            time.sleep(0.5)


def work():
    for row in db.run("SELECT * FROM withdrawals WHERE status = 'pending'"):
        with db.tx():
            if db.get("accounts", row["account"])["balance"] < row["amount"]:
                db.set("withdrawals", row["id"], status="failed")
                continue
            db.adjust("accounts", row["account"], "balance", -row["amount"])
            db.set("withdrawals", row["id"], status="processing")
        transfer = broadcast(row)
        with db.tx():
            if transfer is None:
                db.adjust("accounts", row["account"], "balance", row["amount"])
                db.set("withdrawals", row["id"], status="failed")
            else:
                db.set("withdrawals", row["id"], status="completed", transfer=transfer["id"])


every(0.5, work)


serve()
