"""The right base: one composite, from its votes to its receipt."""
from __future__ import annotations

import json
from _sha256 import sha256

from runtime import Loop, Reply
from stores import Files

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Generator

DECISIONS = ("COMMIT", "ABORT")
FINAL = ("EFFECTUATED", "ABORTED", "STALLED", "CONTAINED")
SPLIT = ("COMPENSATING", "STALLED", "CONTAINED", "UNKNOWN")


def progress() -> dict:
    """`posted` and `undone` map a child to its receipt; `never` and `refused` list children."""
    return {"votes": {}, "decision": None, "reason": None, "posted": {}, "never": [], "undone": {},
            "refused": [], "finished": False}


class Base:
    store_type: type = Files
    mitigation = True
    compensation = True
    in_turn = False  # children are asked one after another
    abort_on_error = False
    abort_on_restart = False
    vote_timeout: int | None = None
    keep_votes = False
    read_after_error = True  # or else the CAS is repeated
    early_compensation = False
    attempts = 1
    interim_states = False
    aborted_after_release = False
    hints = False
    tells: tuple = ("EFFECTUATED", "CANNOT_POST", "REJECTED")
    released: tuple = ("RELEASED", "REJECTED", "NEVER_PREPARED")

    def __init__(self, loop: Loop, store: Files, record: dict) -> None:
        self.loop, self.store, self.r = loop, store, record
        self.about = {k: record[k] for k in ("compositeId", "compositeDigest")}
        self.children: list[dict] = record["children"]
        self.voters = [c for c in self.children if c["prepare"]]
        self.required = [c for c in self.children if c["required"]]
        self.acts: dict[str, object] = {}
        self.asked: set[str] = set()
        self.rejected: set[str] = set()
        self.changed: list = []
        self.restarted = False
        self.give_up = False  # there is a reason to try ABORT

    # The record.

    @classmethod
    def identity(cls, about: dict) -> tuple:
        return about["compositeId"], about["compositeDigest"]

    @classmethod
    def sort_key(cls, child: dict) -> object:
        return child["childId"].encode()

    @classmethod
    def refusal(cls, given: dict) -> str | None:
        if given["profile"] == "ef-composite-strict":
            if given["joinRule"] == "BEST_EFFORT" or given["joinRule"].startswith("QUORUM"):
                return "JOIN_RULE"
            if not all(c["prepare"] for c in given["children"]):
                return "NO_PREPARE"
        rows = [[c["childId"], c["actDigest"], c["sinkId"], c["required"]]
                for c in sorted(given["children"], key=cls.sort_key)]
        text = json.dumps([given["joinRule"], rows], separators=(",", ":"), ensure_ascii=False)
        return None if given["compositeDigest"] == "sha256:" + sha256(text.encode()).hexdigest() else "DIGEST"

    @classmethod
    def create(cls, given: dict, number: int) -> dict:
        names = ("childId", "sinkId", "required", "prepare", "ttlMs", "actDigest", "handle")
        return {**{k: given[k] for k in ("compositeId", "compositeDigest", "profile", "deadlineAt", "handle")},
                "children": [{k: c.get(k) for k in names} for c in given["children"]], "number": number, **progress()}

    def durable(self) -> dict:
        return self.r if self.keep_votes else {**self.r, "votes": {}}

    def save(self) -> None:
        self.store.put(self.r["number"], self.durable())
        self.loop.wake(self.changed)

    def resume(self) -> None:
        self.restarted = True
        if not self.r["finished"]:
            self.loop.spawn(self.run())

    def given_again(self) -> None:
        """It is the same composite, and nothing changes."""

    # Tools.

    def pause(self, failures: int) -> int:
        return 1000

    def rest(self, failures: int) -> Generator:
        yield self.loop.now + self.pause(failures)

    def stage(self) -> Generator:
        """Comes between the phases."""
        yield from ()

    def together(self, works: list[Generator]) -> Generator:
        left = [len(works)]

        def counted(work: Generator) -> Generator:
            yield from work
            left[0] -= 1
            self.loop.wake(self.changed)

        for work in works:
            self.loop.spawn(counted(work))
        while left[0]:
            yield self.changed

    def each(self, works: list[Generator]) -> Generator:
        if not self.in_turn:
            yield from self.together(works)
            return
        for work in works:
            yield from work

    def expected(self, method: str, child: dict) -> dict:
        return {**self.about, **{k: child[k] for k in ("childId", "sinkId", "actDigest")},
                "handleId": child["handle"].get("handleId")}

    def ask(self, method: str, child: dict, **more: object) -> Generator:
        """The result of a call to a sink; empty after an error or an answer about something else."""
        reply = yield method, {**self.about, **{k: child[k] for k in ("sinkId", "childId", "handle")}, **more}
        receipt = reply.result.get("receipt")
        if not isinstance(receipt, dict):
            return {} if reply.result.get("decision") == "EFFECTUATED" else reply.result
        return reply.result if all(receipt.get(k) == v for k, v in self.expected(method, child).items()) else {}

    # The decision.

    def deadline(self) -> int:
        return self.r["deadlineAt"]

    def voting(self) -> bool:
        return not self.give_up and not self.r["decision"] and self.loop.now < self.deadline()

    def vote(self, child: dict) -> Generator:
        name, failures = child["childId"], 0
        while name not in self.r["votes"] and self.voting():
            self.asked.add(name)
            hint = {"hint": self.acts[name]} if self.hints and name in self.acts else {}
            result = yield from self.ask("sink.prepare", child, ttlMs=child["ttlMs"], **hint)
            if result.get("decision") == "PREPARED" and result.get("receipt"):
                if self.voting():
                    self.r["votes"][name] = result["receipt"]
                    self.save()
                elif self.r["decision"] == "ABORT":
                    yield from self.abort_child(child)
                return
            if result.get("decision") == "REJECTED":
                self.rejected.add(name)
                self.want_abort(result.get("reasonCode"))
            elif self.abort_on_error:
                self.want_abort(None)
            else:
                failures += 1
                yield from self.rest(failures)

    def want_abort(self, reason: str | None) -> None:
        if not self.give_up and not self.r["decision"] and reason != "EF-047":
            self.r["reason"] = reason
        self.give_up = True
        self.loop.wake(self.changed)

    def all_voted(self) -> bool:
        return len(self.r["votes"]) == len(self.voters)

    def collect(self) -> Generator:
        def alarm(at: int) -> Generator:
            yield at
            if not self.all_voted():
                self.want_abort(None)

        limit = self.deadline() if self.vote_timeout is None else self.loop.now + self.vote_timeout
        self.loop.spawn(alarm(min(limit, self.deadline())))
        self.loop.spawn(self.each([self.vote(c) for c in self.voters]))
        while not self.give_up and not self.all_voted():
            yield self.changed

    def value_of(self, result: dict) -> str | None:
        if result.get("value") == "RETIRED":
            return result["retiredValue"] if result.get("retiredValue") in DECISIONS else None
        return result["value"] if result.get("value") in ("EMPTY", *DECISIONS) else None

    def read(self) -> Generator:
        failures = 0
        while not (value := self.value_of((yield "log.read", self.about).result)):
            failures += 1
            yield from self.rest(failures)
        return value

    def check(self) -> Generator:
        """Whether EH_C is current; None after an error."""
        return (yield "ped.check", {**self.about, "handle": self.r["handle"]}).result.get("current")

    def after_cas(self, tried: str, reply: Reply) -> Generator:
        value = self.value_of(reply.result)
        if value not in DECISIONS and (self.read_after_error or reply.code == -32021):
            return (yield from self.read())
        return value

    def cas(self, value: str) -> Generator:
        reply = yield "log.cas", {**self.about, "value": value, "writer": "trial-coordinator"}
        return (yield from self.after_cas(value, reply))

    def decide(self) -> Generator:
        if self.restarted and self.abort_on_restart:
            self.want_abort(None)
        elif self.restarted and (value := (yield from self.read())) in DECISIONS:
            return value
        yield from self.collect()
        yield from self.stage()
        failures = 0
        while True:
            current = None if self.give_up else (yield from self.check())
            if current is False:
                self.want_abort("EF-041")
            elif current is not True and self.abort_on_error:
                self.want_abort(None)
            if self.give_up or current is True:
                value = yield from self.cas("ABORT" if self.give_up else "COMMIT")
                if value in DECISIONS:
                    return value
                self.give_up = self.give_up or self.abort_on_error
            failures += 1
            yield from self.rest(failures)

    # After the decision.

    def to_abort(self) -> list[dict]:
        return [c for c in self.voters
                if (self.restarted or c["childId"] in self.asked) and c["childId"] not in self.rejected]

    def abort_child(self, child: dict) -> Generator:
        failures = 0
        while (yield from self.ask("sink.abort", child)).get("decision") not in self.released:
            failures += 1
            yield from self.rest(failures)

    def final_answer(self, child: dict) -> Generator:
        failures = 0
        while (result := (yield from self.ask("sink.commit", child))).get("decision") not in self.tells:
            failures += 1
            yield from self.rest(failures)
        return result

    def answered(self, child: dict) -> bool:
        return child["childId"] in self.r["posted"] or child["childId"] in self.r["never"]

    def commit_child(self, child: dict) -> Generator:
        if self.answered(child):
            return
        result = yield from self.final_answer(child)
        if result["decision"] == "EFFECTUATED":
            self.r["posted"][child["childId"]] = result["receipt"]
        else:
            self.r["never"].append(child["childId"])
        self.save()

    def have_posted(self, children: list[dict]) -> bool:
        return all(c["childId"] in self.r["posted"] for c in children)

    def commit_last(self) -> Generator:
        yield from self.each([self.commit_child(c) for c in self.required if not c["prepare"]])

    def commit_all(self) -> Generator:
        yield from self.each([self.commit_child(c) for c in self.voters])
        if self.have_posted(self.voters):
            yield from self.stage()
            yield from self.commit_last()
        if self.have_posted(self.required):
            yield from self.together([self.final_answer(c) for c in self.children if not c["required"]])

    def all_answered(self) -> bool:
        return all(map(self.answered, self.required if self.have_posted(self.voters) else self.voters))

    def split(self) -> bool:
        return bool(self.r["posted"] and self.r["never"])

    def issue(self, child: dict, attempt: int) -> Generator:
        failures = 0
        while True:
            result = (yield "ped.issue", {**self.about, "childId": child["childId"], "attempt": attempt}).result
            if result.get("handle"):
                return {k: result[k] for k in ("compositeId", "compositeDigest", "handle")}
            failures += 1
            yield from self.rest(failures)

    def send_inverse(self, child: dict, inverse: dict) -> Generator:
        return (yield "sink.compensate", {"sinkId": child["sinkId"], "childId": child["childId"], **inverse}).result

    def attempt(self, child: dict, number: int) -> Generator:
        inverse, failures = (yield from self.issue(child, number)), 0
        while (result := (yield from self.send_inverse(child, inverse))).get("decision") not in ("EFFECTUATED", "REJECTED"):
            failures += 1
            yield from self.rest(failures)
        return result

    def compensate(self, child: dict) -> Generator:
        """After a restart it begins at attempt 1 again, which gets the same answers."""
        name = child["childId"]
        for number in range(1, self.attempts + 1):
            if name in self.r["undone"]:
                return
            result = yield from self.attempt(child, number)
            if result["decision"] == "EFFECTUATED":
                self.r["undone"][name] = result.get("receipt")
                self.save()
                return
            if name not in self.r["refused"]:
                self.r["refused"].append(name)
                self.save()
            yield "alert", {**self.about, "reasonCode": "EF-047", "message": "a compensation was rejected"}

    def compensate_when_due(self, child: dict) -> Generator:
        def due() -> bool:
            return self.split() and child["childId"] in self.r["posted"]

        while not self.all_answered() and not (self.early_compensation and due()):
            yield self.changed
        if due():
            yield from self.compensate(child)

    def compensate_all(self) -> Generator:
        if self.compensation:
            yield from self.each([self.compensate_when_due(c) for c in self.required])

    def run(self) -> Generator:
        if not self.r["decision"]:
            self.r["decision"] = yield from self.decide()
            self.save()
        yield from self.stage()
        if self.r["decision"] == "ABORT":
            yield from self.together([self.abort_child(c) for c in self.to_abort()])
        else:
            yield from self.together([self.commit_all(), self.compensate_all()])
        self.r["finished"] = True
        self.save()
