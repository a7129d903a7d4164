"""Magazine members."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import SQLite, call, route, serve

db = SQLite(
    members="id TEXT PRIMARY KEY, price INTEGER, tier TEXT, session TEXT",
    subscriptions="id TEXT PRIMARY KEY, member TEXT, status TEXT",
    events="id TEXT PRIMARY KEY, created INTEGER",
)


@route("POST /members")
def sign_up(body):
    id = body["id"]
    db.add("members", id=id, price=body["price"], tier="free")
    member = db.get("members", id)
    if not member["session"]:
        session = call("/sessions", {"member_id": id, "price": member["price"]}, key=f"session-{id}")
        db.set("members", id, session=session["id"])
    return db.get("members", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] not in ("subscription.created", "subscription.updated"):
        return
    with db.tx():
        member = db.get("members", body["member_id"])
        if db.add("events", id=body["id"], created=body["created"]):
            db.add("subscriptions", id=body["subscription_id"], member=member["id"])
            db.set("subscriptions", body["subscription_id"], status=body["status"])
            active = db.run("SELECT id FROM subscriptions WHERE member = ? AND status = 'active'", member["id"])
            db.set("members", member["id"], tier="paid" if active else "free")


serve()
