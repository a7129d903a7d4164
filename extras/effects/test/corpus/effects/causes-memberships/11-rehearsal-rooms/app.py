"""Rehearsal rooms."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import ProviderError, Refuse, SQLite, call, every, lock, route, serve

db = SQLite(
    bookings="id TEXT PRIMARY KEY, email TEXT, starts INTEGER, ends INTEGER, room TEXT, status TEXT",
    mails="id TEXT PRIMARY KEY, email TEXT, subject TEXT, sent INTEGER",
)


@route("POST /bookings")
def request_room(body):
    if body["starts"] >= body["ends"]:
        raise Refuse(400, "empty period")
    db.add("bookings", id=body["id"], email=body["email"], starts=body["starts"], ends=body["ends"], status="pending")
    return db.get("bookings", body["id"])


def clashes(booking, room):
    sql = "SELECT id FROM bookings WHERE room = ? AND status = 'confirmed' AND starts < ? AND ends > ?"
    return db.run(sql, room, booking["ends"], booking["starts"])


@route("POST /bookings/:id/approve")
def approve(body, id):
    with lock(id):
        booking = db.get("bookings", id)
        if booking["status"] == "pending":
            if clashes(booking, body["room"]):
                raise Refuse(409, "room is taken")
            with db.tx():
                db.set("bookings", id, room=body["room"], status="confirmed")
                db.add("mails", id=id, email=booking["email"], subject=f"Booking {id}: {body['room']}", sent=0)
    return db.get("bookings", id)


def send_mails():
    for mail in db.run("SELECT * FROM mails WHERE sent = 0"):
        try:
            call("/mail", {"to": mail["email"], "subject": mail["subject"]}, key=f"mail-{mail['id']}")
        except ProviderError:
            continue
        db.set("mails", mail["id"], sent=1)


every(1, send_mails)
serve()
