"""Project digests."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import SQLite, call, every, route, serve

db = SQLite(
    schedules="id TEXT PRIMARY KEY, recipient TEXT, text TEXT",
    digests="id TEXT PRIMARY KEY, message TEXT",
)


@route("POST /schedules")
def schedule(body):
    db.add("schedules", id=body["id"], recipient=body["recipient"], text=body["text"])
    return db.get("schedules", body["id"])


def tick():
    for due in db.run("SELECT * FROM schedules WHERE id NOT IN (SELECT id FROM digests)"):
        message = call("/messages", {"digest_id": due["id"], "to": due["recipient"], "text": due["text"]})
        db.add("digests", id=due["id"], message=message["id"])


every(0.5, tick)


serve()
