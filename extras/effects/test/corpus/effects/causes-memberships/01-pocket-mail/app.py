"""Pocket mail."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import ProviderError, SQLite, call, every, lock, route, serve

MAX_ATTEMPTS = 5

db = SQLite(
    messages="id TEXT PRIMARY KEY, recipient TEXT, subject TEXT, folder TEXT, state TEXT, attempts INTEGER",
)


def send_pending():
    with lock("outbox"):
        for message in db.run("SELECT * FROM messages WHERE folder = 'outbox' AND state = 'ready'"):
            id, attempts = message["id"], message["attempts"] + 1
            try:
                call("/mail", {"message_id": id, "to": message["recipient"], "subject": message["subject"]}, key=f"mail-{id}")
            except ProviderError:
                db.set("messages", id, attempts=attempts, state="ready" if attempts < MAX_ATTEMPTS else "retries_exceeded")
            else:
                db.set("messages", id, attempts=attempts, folder="sent", state="done")


@route("POST /messages")
def compose(body):
    db.add("messages", id=body["id"], recipient=body["to"], subject=body["subject"], folder="outbox", state="ready", attempts=0)
    send_pending()
    return db.get("messages", body["id"])


@route("POST /sync")
def sync(body):
    send_pending()
    return {"outbox": len(db.run("SELECT id FROM messages WHERE folder = 'outbox'"))}


every(900, send_pending)
serve()
