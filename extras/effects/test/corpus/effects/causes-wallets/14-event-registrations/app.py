"""Event registrations."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, lock, route, serve

db = Postgres(
    events="id TEXT PRIMARY KEY, status TEXT",
    orders="id TEXT PRIMARY KEY, event TEXT, amount INTEGER, status TEXT, charge TEXT",
)


@route("POST /events")
def create_event(body):
    db.add("events", id=body["id"], status="open")
    return db.get("events", body["id"])


@route("POST /orders")
def register(body):
    id = body["id"]
    with lock(body["event"]):
        if not db.find("orders", id):
            if db.get("events", body["event"])["status"] != "open":
                raise Refuse(409, "registration is closed")
            db.add("orders", id=id, event=body["event"], amount=body["amount"], status="pending")
        order = db.get("orders", id)
        if order["status"] == "pending":
            charge = call("/charges", {"order_id": id, "amount": order["amount"]}, key=f"charge-{id}")
            db.set("orders", id, status="paid", charge=charge["id"])
        return db.get("orders", id)


def close_registration(id):
    with lock(id):
        db.run("UPDATE events SET status = 'closed' WHERE id = ? AND status = 'open'", id)
        orders = db.run("SELECT * FROM orders WHERE event = ?", id)
    if any(order["status"] == "pending" for order in orders):
        raise Refuse(503, "payments are under way")
    return orders


@route("POST /events/:id/cancel")
def cancel(body, id):
    if db.get("events", id)["status"] != "cancelled":
        for order in close_registration(id):
            call("/refunds", {"order_id": order["id"], "charge": order["charge"], "amount": order["amount"]})
        with db.tx():
            db.run("UPDATE orders SET status = 'refunded' WHERE event = ?", id)
            db.set("events", id, status="cancelled")
    return db.get("events", id)


serve()
