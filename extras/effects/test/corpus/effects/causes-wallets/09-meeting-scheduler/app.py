"""Meeting scheduler."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Refuse, SQLite, call, lock, route, serve

db = SQLite(
    bookings="id TEXT PRIMARY KEY, slot TEXT, guest TEXT, status TEXT, event TEXT",
)


@route("POST /bookings")
def book(body):
    id, slot, guest = body["id"], body["slot"], body["guest"]
    with lock(id):
        if not db.find("bookings", id):
            if db.run("SELECT id FROM bookings WHERE slot = ?", slot):
                raise Refuse(409, "slot is taken")
            event = call("/events", {"booking_id": id, "slot": slot, "guest": guest}, key=f"event-{id}")
            db.add("bookings", id=id, slot=slot, guest=guest, status="confirmed", event=event["id"])
        return db.get("bookings", id)


serve()
