"""Bank transfer wallets."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, lock, route, serve

db = Postgres(
    accounts="id TEXT PRIMARY KEY, balance INTEGER",
    events="id TEXT PRIMARY KEY, status TEXT",
    transactions="id TEXT PRIMARY KEY, account TEXT, amount INTEGER",
)


@route("POST /accounts")
def open_account(body):
    db.add("accounts", id=body["id"], balance=body["balance"])
    return db.get("accounts", body["id"])


@route("POST /webhook")
def webhook(body):
    id, amount = body["id"], body["amount"]
    account = db.get("accounts", body["account"])
    with lock(id):
        event = db.find("events", id)
        if event and event["status"] in ("received", "processed"):
            return
        db.add("events", id=id, status="received")
        try:
            with db.tx():
                if db.add("transactions", id=id, account=account["id"], amount=amount):
                    db.adjust("accounts", account["id"], "balance", amount)
                db.set("events", id, status="processed")
        except Exception:
            db.set("events", id, status="failed")
            raise


serve()
