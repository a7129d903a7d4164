"""Site mail queue."""
import json
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import ProviderError, call, data_path, every, lock, route, serve

STORE = data_path("mail.json")


def load():
    with open(STORE) as file:
        return json.load(file)


def save(mails):
    with open(STORE + ".new", "w") as file:
        json.dump(mails, file)
        file.flush()
        os.fsync(file.fileno())
    os.replace(STORE + ".new", STORE)


@route("POST /mails")
def enqueue(body):
    mail = {"id": str(body["id"]), "to": body["to"], "text": body["text"], "status": "queued"}
    with lock(STORE):
        mails = load()
        mail = mails.setdefault(mail["id"], mail)
        save(mails)
    return mail


@route("GET /records")
def records(body):
    return {"mails": list(load().values())}


def deliver(mail):
    try:
        call("/messages", {"mail_id": mail["id"], "to": mail["to"], "text": mail["text"]}, key=mail["id"])
    except ProviderError:
        return "error"
    return "sent"


def process():
    for id, mail in load().items():
        if mail["status"] == "queued":
            status = deliver(mail)
            with lock(STORE):
                mails = load()
                mails[id]["status"] = status
                save(mails)


if not os.path.exists(STORE):
    save({})
every(0.5, process)


serve()
