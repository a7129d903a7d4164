"""Game economy."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Refuse, SQLite, every, lock, route, serve

db = SQLite(
    players="id TEXT PRIMARY KEY, balance INTEGER",
    log="id TEXT PRIMARY KEY, player TEXT, change INTEGER",
)
balances = {row["id"]: row["balance"] for row in db.run("SELECT * FROM players")}
changed = set()


@route("GET /players/:id")
def player(body, id):
    if id not in balances:
        raise Refuse(404, "not found")
    return {"id": id, "balance": balances[id]}


@route("POST /players")
def add_player(body):
    with lock("economy"):
        if db.add("players", id=body["id"], balance=body["balance"]):
            balances[body["id"]] = body["balance"]
        return player(body, body["id"])


@route("POST /players/:id/transactions")
def transact(body, id):
    with lock("economy"):
        balance = player(body, id)["balance"] + body["change"]
        if not db.find("log", body["id"]):
            if balance < 0:
                raise Refuse(409, "not enough money")
            db.add("log", id=body["id"], player=id, change=body["change"])
            balances[id] = balance
            changed.add(id)
        return player(body, id)


def save():
    with lock("economy"):
        for id in list(changed):
            db.set("players", id, balance=balances[id])
            changed.remove(id)


every(3, save)
serve()
