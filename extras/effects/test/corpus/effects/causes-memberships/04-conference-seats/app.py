"""Conference seats."""
import os
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, every, route, serve

db = Postgres(
    events="id TEXT PRIMARY KEY, seats INTEGER, price INTEGER, hold_seconds INTEGER",
    reservations="id TEXT PRIMARY KEY, event TEXT, quantity INTEGER, amount INTEGER, status TEXT, expires DOUBLE PRECISION, payment TEXT",
)


@route("POST /events")
def add_event(body):
    db.add("events", id=body["id"], seats=body["seats"], price=body["price"], hold_seconds=body.get("hold_seconds", 432000))
    return db.get("events", body["id"])


@route("POST /reservations")
def reserve(body):
    id, quantity = body["id"], body["quantity"]
    event = db.get("events", body["event"])
    with db.tx():
        if db.add("reservations", id=id, event=event["id"], quantity=quantity, amount=quantity * event["price"],
                  status="pending", expires=time.time() + event["hold_seconds"]):
            if not db.run("UPDATE events SET seats = seats - ? WHERE id = ? AND seats >= ? RETURNING id", quantity, event["id"], quantity):
                raise Refuse(409, "sold out")
    reservation = db.get("reservations", id)
    if not reservation["payment"]:
        payment = call("/payments", {"reservation_id": id, "amount": reservation["amount"]}, key=f"payment-{id}")
        db.set("reservations", id, payment=payment["id"])
    return db.get("reservations", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] == "payment.received":
        db.set("reservations", body["reservation_id"], status="confirmed")


def expire():
    with db.tx():
        for row in db.run("DELETE FROM reservations WHERE status = 'pending' AND expires < ? RETURNING *", time.time()):
            db.adjust("events", row["event"], "seats", row["quantity"])


every(30, expire)
serve()
