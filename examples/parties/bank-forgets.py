"""The bank of payment.ts, with a bug that only a crash shows.

    python3 bank-forgets.py [LOG]

It speaks the wire of docs/party-contract.md. With LOG, it appends each event and its response to that file.
"""
import json
import os
import sys

FOLDER = os.environ["FINALITY_DATA_DIR"]
FILE = os.path.join(FOLDER, "bank.json")
LOG = sys.argv[1] if len(sys.argv) > 1 else None


class Bank:
    def __init__(self):
        saved = {}
        if os.path.exists(FILE):
            with open(FILE) as file:
                saved = json.load(file)
        self.taken = saved.get("taken", 0)
        self.payers = set(saved.get("payers", []))

    def pay(self, payer, amount):
        """A payer is charged once, and gets a receipt each time that it asks."""
        if payer not in self.payers:
            self.taken += amount
            self.payers.add(payer)
            save({"taken": self.taken})
        return [{"to": payer, "event": {"type": "RECEIPT"}}]


def save(data):
    """Replaces the file in one step, and syncs it, so that it also survives a loss of power."""
    with open(FILE + ".new", "w") as file:
        json.dump(data, file)
        file.flush()
        os.fsync(file.fileno())
    os.replace(FILE + ".new", FILE)
    folder = os.open(FOLDER, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def record(method, params, result):
    """The number of a line goes on after a restart, so that a missing line shows."""
    with open(LOG, "a+") as log:
        log.seek(0)
        seq = sum(1 for _ in log) + 1
        print(json.dumps({"seq": seq, "method": method, "params": params, "result": result}), file=log)


def main():
    bank = Bank()
    for line in sys.stdin:
        request = json.loads(line)
        method, params = request["method"], request["params"]
        if method == "initialize":
            result = {"protocolVersion": "0.1", "party": {"name": "bank", "version": "1"}}
        else:
            sends = []
            if method == "party.message" and params["event"]["type"] == "PAY":
                sends = bank.pay(params["event"]["from"], params["event"]["amount"])
            result = {"sends": sends, "state": {"context": {"taken": bank.taken}}}
            if LOG:
                record(method, params, result)
        print(json.dumps({"jsonrpc": "2.0", "id": request["id"], "result": result}), flush=True)


main()
