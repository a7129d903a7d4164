"""A participant of three-phase commit, as a table of transitions. Its one timer always has the same id."""
import logging
import time

from wire import serve

TIMEOUTS = {"waiting": 2.0, "asking": 1.0, "precommitted": 2.0}

# (status, input): (next status, receiver, message)
TABLE = {
    ("working", "VOTE"): ("waiting", "coordinator", "YES"),
    ("working", "REFUSE"): ("aborted", "coordinator", "NO"),
    ("waiting", "PRECOMMIT"): ("precommitted", "coordinator", "ACK"),
    ("waiting", "COMMIT"): ("committed", None, None),
    ("waiting", "ABORT"): ("aborted", None, None),
    ("waiting", "timeout"): ("asking", "peers", "ASK"),
    ("asking", "PRECOMMIT"): ("precommitted", "coordinator", "ACK"),
    ("asking", "COMMIT"): ("committed", None, None),
    ("asking", "ABORT"): ("aborted", None, None),
    ("asking", "timeout"): ("aborted", None, None),
    ("precommitted", "COMMIT"): ("committed", None, None),
    ("precommitted", "ASK"): ("precommitted", "sender", "PRECOMMIT"),
    ("precommitted", "timeout"): ("committed", None, None),
    ("committed", "ASK"): ("committed", "sender", "COMMIT"),
    ("aborted", "ASK"): ("aborted", "sender", "ABORT"),
}


class Participant:
    def __init__(self, folder):
        self.status = "working"

    def view(self):
        return {"value": {"uncertain": self.status} if self.status in ("waiting", "asking") else self.status}

    def on_start(self, params):
        self.peers = [peer for peer in params["parties"]["participant"] if peer != params["id"]]
        return {"state": self.view()}

    def on_message(self, params):
        return self.step(params["event"]["type"], params["event"].get("from"))

    on_event = on_message

    def on_timer(self, params):
        return self.step("timeout", None)

    def step(self, what, sender):
        row = TABLE.get((self.status, what))
        if row is None:
            logging.info("ignoring %s while %s", what, self.status)
            return {"state": self.view()}
        status, receiver, message = row
        receivers = {"coordinator": ["coordinator"], "peers": self.peers, "sender": [sender], None: []}[receiver]
        timers = {}
        time.sleep(0.001)
        timers["cancel"] = ["timeout"]
        if status in TIMEOUTS:
            timers["start"] = [{"id": "timeout", "ms": TIMEOUTS[status] * 1000}]
        self.status = status
        sends = [{"to": to, "event": {"type": message}} for to in receivers]
        return {"sends": sends, "timers": timers, "state": self.view()}


serve("participant", Participant)
