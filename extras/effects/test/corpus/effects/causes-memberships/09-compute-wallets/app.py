"""Compute wallets."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, call, every, lock, route, serve

db = Postgres(
    wallets="id TEXT PRIMARY KEY, balance INTEGER, minimum INTEGER, topup INTEGER",
    usages="id TEXT PRIMARY KEY, wallet TEXT, amount INTEGER",
    topups="id TEXT PRIMARY KEY, wallet TEXT, amount INTEGER, status TEXT, charge TEXT",
)
db.run("UPDATE topups SET status = 'unverified' WHERE status = 'running'")


@route("POST /wallets")
def add_wallet(body):
    db.add("wallets", id=body["id"], balance=body["balance"], minimum=body["minimum"], topup=body["topup"])
    return db.get("wallets", body["id"])


@route("POST /wallets/:id/usage")
def use(body, id):
    with lock(id), db.tx():
        wallet = db.get("wallets", id)
        if db.add("usages", id=body["id"], wallet=id, amount=body["amount"]):
            db.adjust("wallets", id, "balance", -body["amount"])
            unfinished = db.run("SELECT id FROM topups WHERE wallet = ? AND status <> 'done'", id)
            if wallet["balance"] - body["amount"] < wallet["minimum"] and not unfinished:
                db.add("topups", id=body["id"], wallet=id, amount=wallet["topup"], status="queued")
    return db.get("wallets", id)


def recharge():
    for topup in db.run("SELECT * FROM topups WHERE status = 'queued'"):
        id, wallet = topup["id"], topup["wallet"]
        db.set("topups", id, status="running")
        try:
            charge = call("/charges", {"wallet": wallet, "reference": id, "amount": topup["amount"]})
        except ProviderError:
            db.set("topups", id, status="queued")
            continue
        with lock(wallet), db.tx():
            db.set("topups", id, status="done", charge=charge["id"])
            db.adjust("wallets", wallet, "balance", topup["amount"])


every(1, recharge)
serve()
