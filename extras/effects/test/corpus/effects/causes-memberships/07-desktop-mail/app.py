"""Desktop mail."""
import os
import sys
import uuid

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import ProviderError, SQLite, call, every, route, serve

db = SQLite(
    threads="id TEXT PRIMARY KEY",
    drafts="id TEXT PRIMARY KEY, recipient TEXT, text TEXT",
    outbox="id TEXT PRIMARY KEY, recipient TEXT, text TEXT",
    sent="id TEXT PRIMARY KEY, recipient TEXT, text TEXT",
    alerts="id TEXT PRIMARY KEY, text TEXT",
)


@route("POST /drafts")
def compose(body):
    with db.tx():
        if db.add("threads", id=body["id"]):
            db.add("drafts", id=body["id"], recipient=body["to"], text=body["text"])
    return {"id": body["id"]}


@route("POST /drafts/:id/send")
def send(body, id):
    with db.tx():
        db.get("threads", id)
        for draft in db.run("DELETE FROM drafts WHERE id = ? RETURNING *", id):
            db.add("outbox", **draft)
    return {"id": id}


def work():
    for message in db.run("SELECT * FROM outbox"):
        id, problem = message["id"], None
        try:
            call("/mail", {"message_id": id, "to": message["recipient"], "text": message["text"]}, key=f"mail-{id}")
        except ProviderError as error:
            if error.status is None:
                continue
            problem = str(error)
        with db.tx():
            if problem:
                db.add("alerts", id=uuid.uuid4().hex, text=problem)
            else:
                db.add("sent", **message)
            db.run("DELETE FROM outbox WHERE id = ?", id)


every(1, work)
serve()
