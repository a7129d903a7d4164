"""Workspace invitations."""
import os
import sys
import uuid

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, call, every, route, serve

db = Postgres(
    invitations="id TEXT PRIMARY KEY, email TEXT, workspace TEXT, status TEXT",
    tasks="id TEXT PRIMARY KEY, invitation TEXT, retries INTEGER",
)


def publish(invitation, retries):
    db.add("tasks", id=uuid.uuid4().hex, invitation=invitation, retries=retries)


@route("POST /invitations")
def invite(body):
    with db.tx():
        if db.add("invitations", id=body["id"], email=body["email"], workspace=body["workspace"], status="queued"):
            publish(body["id"], 0)
    return db.get("invitations", body["id"])


def deliver(invitation):
    try:
        call("/mail", {"to": invitation["email"], "subject": f"Join {invitation['workspace']}", "invitation_id": invitation["id"]})
    except ProviderError:
        return False
    return True


def consume():
    for task in db.run("SELECT * FROM tasks"):
        delivered = deliver(db.get("invitations", task["invitation"]))
        with db.tx():
            if delivered:
                db.set("invitations", task["invitation"], status="sent")
            else:
                publish(task["invitation"], task["retries"] + 1)
            db.run("DELETE FROM tasks WHERE id = ?", task["id"])


every(0.5, consume)
serve()
