"""Mining pool."""
import json
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, lock, route, serve

db = Postgres(
    miners="id TEXT PRIMARY KEY, balance INTEGER",
    earnings="id TEXT PRIMARY KEY, miner TEXT, amount INTEGER",
    runs="id TEXT PRIMARY KEY, outputs TEXT, transfer TEXT",
    payouts="id TEXT PRIMARY KEY, run TEXT, miner TEXT, amount INTEGER",
)


@route("POST /earnings")
def earn(body):
    with db.tx():
        db.add("miners", id=body["miner"], balance=0)
        if db.add("earnings", id=body["id"], miner=body["miner"], amount=body["amount"]):
            db.adjust("miners", body["miner"], "balance", body["amount"])
    return db.get("miners", body["miner"])


def prepare(id):
    outputs = db.run("SELECT id AS miner, balance AS amount FROM miners WHERE balance > 0 ORDER BY id")
    if not outputs:
        raise Refuse(409, "nothing to pay")
    if call("/wallet")["balance"] < sum(output["amount"] for output in outputs):
        raise Refuse(409, "wallet is short")
    with db.tx():
        db.add("runs", id=id, outputs=json.dumps(outputs))
        for output in outputs:
            miner = db.get("miners", output["miner"])
            db.add("payouts", id=f"{id}/{miner['id']}", run=id, miner=miner["id"], amount=miner["balance"])
            db.adjust("miners", miner["id"], "balance", -miner["balance"])


@route("POST /runs")
def pay(body):
    id = body["id"]
    with lock("payouts"):
        if not db.find("runs", id):
            prepare(id)
        run = db.get("runs", id)
        if not run["transfer"]:
            outputs = json.loads(run["outputs"])
            request = {"run_id": id, "outputs": outputs, "total": sum(output["amount"] for output in outputs)}
            db.set("runs", id, transfer=call("/transfers", request, key=f"run-{id}")["id"])
    return db.get("runs", id)


serve()
