"""Status page."""
import json
import os
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, call, every, route, serve

db = Postgres(
    subscribers="id TEXT PRIMARY KEY, email TEXT",
    updates="id TEXT PRIMARY KEY, title TEXT",
    jobs="id TEXT PRIMARY KEY, recipients TEXT, attempts INTEGER, run_at DOUBLE PRECISION",
)


@route("POST /subscribers")
def subscribe(body):
    db.add("subscribers", id=body["id"], email=body["email"])
    return db.get("subscribers", body["id"])


@route("POST /updates")
def publish(body):
    with db.tx():
        if db.add("updates", id=body["id"], title=body["title"]):
            emails = [row["email"] for row in db.run("SELECT DISTINCT email FROM subscribers ORDER BY email")]
            db.add("jobs", id=body["id"], recipients=json.dumps(emails), attempts=0, run_at=time.time())
    return db.get("updates", body["id"])


def notify(job):
    update = db.get("updates", job["id"])
    for email in json.loads(job["recipients"]):
        call("/mail", {"to": email, "subject": update["title"], "update_id": update["id"]})


def work():
    for job in db.run("SELECT * FROM jobs WHERE run_at <= ? ORDER BY run_at", time.time()):
        try:
            notify(job)
        except ProviderError:
            attempts = job["attempts"] + 1
            db.set("jobs", job["id"], attempts=attempts, run_at=time.time() + 5 + attempts**4)
        else:
            db.run("DELETE FROM jobs WHERE id = ?", job["id"])


every(5, work)
serve()
