#!/usr/bin/env python3
"""A coordinator for Composite Execution Finality, to start from. Python 3.9+, standard library only.

    finality test coordinator stdio:"python3 coordinator.py"

It passes as it is: it collects votes, lets the log decide, drives the decision to the end, compensates a split, and
survives a power cut at any moment. Each composite is one generator, which yields whenever it waits for an answer or for
time. stdin and stdout carry one JSON-RPC message per line; write other output to stderr.
"""
import hashlib
import json
import os
import sys

NAME = "python starter"
RETRY_MS = 1000
FINAL = ("EFFECTUATED", "ABORTED", "STALLED", "CONTAINED")


def sha256(value):
    return hashlib.sha256(json.dumps(value, separators=(",", ":")).encode()).hexdigest()


def refusal(composite):
    children = composite["children"]
    if composite["profile"] == "ef-composite-strict":
        if composite["joinRule"] != "ALL_REQUIRED" or not all(child["prepare"] for child in children):
            return "WRONG_PROFILE"
    elif composite["joinRule"] not in ("ALL_REQUIRED", "ALL_THEN_OPTIONAL"):
        return "UNKNOWN_JOIN_RULE"
    rows = sorted([child["childId"], child["actDigest"], child["sinkId"], child["required"]] for child in children)
    if composite["compositeDigest"] != "sha256:" + sha256([composite["joinRule"], rows]):
        return "WRONG_DIGEST"
    return None


# ---- one composite ---------------------------------------------------------------------------------------------------

class Join:
    """`yield (method, params, until)` is a call: it gives the result, or None after an error or at the time `until`."""

    def __init__(self, coordinator, path, kept):
        self.coordinator, self.path, self.kept = coordinator, path, kept
        self.composite = kept["composite"]
        self.about = {name: self.composite[name] for name in ("compositeId", "compositeDigest")}
        self.preparing = [child for child in self.composite["children"] if child["prepare"]]
        self.receipts = []

    def save(self):
        with open(self.path + ".new", "w", encoding="utf-8") as file:
            file.write(json.dumps(self.kept))
            file.flush()
            os.fsync(file.fileno())
        os.replace(self.path + ".new", self.path)
        if os.name == "posix":  # A rename outlives a power cut only once its folder is synced.
            folder = os.open(os.path.dirname(self.path), os.O_RDONLY)
            os.fsync(folder)
            os.close(folder)

    def report(self, state, **more):
        """An outcome stays, also while a restarted coordinator goes through the steps again."""
        if self.kept["receipt"]["state"] not in FINAL:
            self.kept["receipt"] = {"state": state, "receipts": list(self.receipts), **more}
            self.save()

    def receipt(self):
        return {**self.about, "profile": self.composite["profile"], **self.kept["receipt"]}

    def pause(self):
        yield None, None, self.coordinator.now + RETRY_MS

    def ask(self, method, child, until=None, **more):
        """An answer whose receipt is about something else counts as an error."""
        names = {**self.about, "childId": child["childId"], "sinkId": child["sinkId"]}
        answer = yield method, {**names, "handle": child["handle"], **more}, until
        expected = {**names, "handleId": child["handle"]["handleId"], "actDigest": child["actDigest"]}
        receipt = (answer or {}).get("receipt") or expected
        return answer if answer and all(receipt.get(name) == value for name, value in expected.items()) else {}

    def drive(self, method, child, ends):
        while True:
            answer = yield from self.ask(method, child)
            if answer.get("decision") in ends:
                return answer
            yield from self.pause()

    def insist(self, method, params):
        while True:
            answer = yield method, params, None
            if answer is not None:
                return answer
            yield from self.pause()

    def run(self, is_new):
        reason = (yield from self.collect()) if is_new else "RESTART"
        decision, reason = yield from self.decide(reason)
        if decision == "COMMIT":
            yield from self.commit()
        else:
            self.report("ABORTED", reasonCode=reason or "ANOTHER_WRITER")
            for child in self.preparing:
                yield from self.drive("sink.abort", child, ("RELEASED", "REJECTED", "NEVER_PREPARED"))
        self.kept["done"] = True
        self.save()

    def collect(self):
        """Why the composite must abort, or None if every vote has come in time."""
        deadline = self.composite["deadlineAt"]
        logs = set()
        for child in self.preparing:
            while True:
                answer = yield from self.ask("sink.prepare", child, deadline, ttlMs=child["ttlMs"])
                if answer.get("decision") == "REJECTED":
                    return answer["reasonCode"]
                if self.coordinator.now >= deadline:
                    return "DEADLINE"
                if answer.get("decision") == "PREPARED":
                    break
                yield from self.pause()
            if answer.get("registerId"):
                logs.add(answer["registerId"])
        # A sink that obeys another log would never see this COMMIT.
        if logs and logs != {(yield from self.insist("log.read", self.about)).get("registerId")}:
            return "ANOTHER_LOG"
        return None

    def decide(self, reason):
        """The decision is what the log says, whatever was tried."""
        while True:
            if reason is None:
                check = yield from self.insist("ped.check", {**self.about, "handle": self.composite["handle"]})
                reason = None if check["current"] else "EF-041"
            wanted = "COMMIT" if reason is None else "ABORT"
            answer = yield "log.cas", {**self.about, "value": wanted, "writer": NAME}, None
            answer = answer or (yield "log.read", self.about, None) or {}
            value = answer.get("retiredValue") if answer.get("value") == "RETIRED" else answer.get("value")
            if value in ("COMMIT", "ABORT"):
                return value, reason
            yield from self.pause()

    def commit(self):
        children = self.composite["children"]
        last = [child for child in children if child["required"] and not child["prepare"]]
        posted = yield from self.post(self.preparing)
        if len(posted) == len(self.preparing):
            posted += yield from self.post(last)
        if len(posted) == len(self.preparing) + len(last):
            self.report("EFFECTUATED", consume="CONSUMED")
            for child in children:
                # Any answer of an optional child will do, but an error is none.
                while not child["required"] and not (yield from self.ask("sink.commit", child)):
                    yield from self.pause()
        elif posted:
            yield from self.compensate(posted)
        else:
            self.report("STALLED", reasonCode="EF-047")

    def post(self, children):
        """The children that have posted, once each has come to an end."""
        posted = []
        for child in children:
            answer = yield from self.drive("sink.commit", child, ("EFFECTUATED", "CANNOT_POST", "REJECTED"))
            if answer["decision"] == "EFFECTUATED":
                posted.append(child)
                self.receipts.append(answer["receipt"])
        return posted

    def compensate(self, posted):
        """Attempt 1 is the same act after a crash, so nothing is reversed twice."""
        self.report("COMPENSATING", reasonCode="EF-047")
        state = "CONTAINED"
        for child in posted:
            act = yield from self.insist("ped.issue", {**self.about, "childId": child["childId"], "attempt": 1})
            names = {name: act[name] for name in ("compositeId", "compositeDigest", "handle")}
            answer = yield from self.insist(
                "sink.compensate", {**names, "childId": child["childId"], "sinkId": child["sinkId"]})
            if answer["decision"] == "EFFECTUATED":
                self.receipts.append(answer["receipt"])
            else:
                state = "UNKNOWN"
                message = "the effect of %s stands" % child["childId"]
                say(method="alert", params={**self.about, "reasonCode": "COMPENSATION_FAILED", "message": message})
        self.report(state, reasonCode="EF-047")


# ---- the methods of the contract, and the generators' scheduler --------------------------------------------------------

class Coordinator:
    def __init__(self):
        self.now = 0
        self.folder = ""
        self.joins = {}
        self.waiting = {}       # by the id of a call: the generator, and when it stops waiting
        self.last_id = 0

    def path(self, p):
        return os.path.join(self.folder, sha256([p["compositeId"], p["compositeDigest"]]) + ".json")

    def step(self, steps, answer=None):
        try:
            method, params, until = steps.send(answer)
        except StopIteration:
            return
        self.last_id += 1
        self.waiting[self.last_id] = (steps, until)
        if method is not None:
            say(id=self.last_id, method=method, params=params)

    def answered(self, call_id, result):
        if call_id in self.waiting:
            self.step(self.waiting.pop(call_id)[0], result)

    def initialize(self, p):
        self.now, self.folder = p["now"], p["dataDir"]
        for name in sorted(os.listdir(self.folder)):
            path = os.path.join(self.folder, name)
            if name.endswith(".json"):
                with open(path, encoding="utf-8") as file:
                    join = self.joins[path] = Join(self, path, json.load(file))
                if not join.kept["done"]:
                    self.step(join.run(is_new=False))
        return {
            "protocolVersion": "0.3",
            "coordinator": {"name": NAME, "version": "1"},
            "capabilities": {"mitigation": True, "compensation": True},
        }

    def effectuate(self, p):
        reason, path = refusal(p), self.path(p)
        if reason is not None:
            return {"accepted": False, "reasonCode": reason}
        if path not in self.joins:
            for child in p["children"]:
                child.pop("act", None)      # digests are enough, and reveal nothing
            kept = {"composite": p, "receipt": {"state": "NON_EFFECTIVE"}, "done": False}
            join = self.joins[path] = Join(self, path, kept)
            join.save()
            self.step(join.run(is_new=True))
        return {"accepted": True}

    def receipt(self, p):
        return self.joins[self.path(p)].receipt()

    def advance(self, p):
        """Every line is acted on before the next is read, so nothing is left to do once the timers have fired."""
        self.now += p["ms"]
        for call_id, (_, until) in list(self.waiting.items()):
            if until is not None and until <= self.now:
                self.answered(call_id, None)
        return {"now": self.now}


def say(**message):
    sys.stdout.write(json.dumps({"jsonrpc": "2.0", **message}) + "\n")


def main():
    coordinator = Coordinator()
    methods = {
        "initialize": coordinator.initialize,
        "coordinator.effectuate": coordinator.effectuate,
        "coordinator.receipt": coordinator.receipt,
        "clock.advance": coordinator.advance,
        "shutdown": lambda _: {},
    }
    for line in sys.stdin.buffer:
        message = json.loads(line)
        if "method" not in message:
            coordinator.answered(message["id"], message.get("result"))
        else:
            try:
                say(id=message["id"], result=methods[message["method"]](message["params"]))
            except KeyError as error:
                say(id=message["id"], error={"code": -32010, "message": "there is no %s" % error})
        sys.stdout.flush()
        if message.get("method") == "shutdown":
            return


if __name__ == "__main__":
    main()
