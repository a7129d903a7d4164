"""Job board plans."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, call, route, serve

db = Postgres(
    users="id TEXT PRIMARY KEY, plan TEXT, subscription TEXT",
    payments="id TEXT PRIMARY KEY, user_id TEXT, amount INTEGER, status TEXT, session TEXT, subscription TEXT",
)


@route("POST /users")
def add_user(body):
    db.add("users", id=body["id"], plan="free")
    return db.get("users", body["id"])


@route("POST /checkouts")
def checkout(body):
    id = body["id"]
    db.get("users", body["user_id"])
    db.add("payments", id=id, user_id=body["user_id"], amount=body["amount"], status="pending")
    payment = db.get("payments", id)
    if not payment["session"]:
        request = {"checkout_id": id, "user_id": payment["user_id"], "amount": payment["amount"]}
        db.set("payments", id, session=call("/sessions", request, key=f"session-{id}")["id"])
    return db.get("payments", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] == "payment.succeeded":
        payment = db.get("payments", body["checkout_id"])
        db.set("payments", payment["id"], status="succeeded", subscription=body["subscription_id"])
    elif body["type"] == "subscription.active":
        for payment in db.run("SELECT * FROM payments WHERE subscription = ?", body["subscription_id"]):
            db.set("users", payment["user_id"], plan="premium", subscription=payment["subscription"])


serve()
