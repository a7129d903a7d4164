"""The right base: one saga, from its first step to its end.

A step is new, calling, done, failed, dropped (given up without an effect), lost
(unknown for good), undoing, reversed, unconfirmed (no status to ask) or stuck.
"""
from __future__ import annotations

import json
from _sha256 import sha256

from runtime import Call, Loop, Reply, quote
from stores import Files

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Generator

STANDING = ("done", "lost", "undoing", "unconfirmed", "stuck")


def digest(*parts: object) -> str:
    return sha256(json.dumps(parts).encode()).hexdigest()[:40]


def fresh_call(generation: int = 0) -> dict:
    return {"generation": generation, "first": None, "tries": 0, "unknown": False, "accepted": False}


class Saga:
    store_type: type = Files
    width = 1  # steps that run side by side
    undo_width = 1
    backwards = False  # which of several ready steps goes first
    ask_first = False  # after an unknown answer: GET before a repeat
    rekey = False  # a further try under a new key after a final 404
    keep_tries = False  # tries outlive a restart
    patience = 3  # GETs before an unknown outcome goes to a person
    redo_bounce = False
    undo_below_unconfirmed = False
    leave_rest = False  # stop undoing once any effect has to stay
    journal = False

    def __init__(self, loop: Loop, store: Files, record: dict) -> None:
        self.loop, self.store, self.r = loop, store, record
        self.docs: dict[str, dict] = {s["step"]: s for s in record["workflow"]["steps"]}
        self.steps: dict[str, dict] = record["steps"]
        self.holds: dict[tuple[str, str], int] = {}
        self.running: set[str] = set()
        self.restarted = False
        self.above: dict[str, set[str]] = {}
        self.names = [n for n in self.docs if not self.skipped(n)]
        if self.backwards:
            self.names.reverse()

    # The record.

    @classmethod
    def identity(cls, saga: str) -> str:
        return saga

    @classmethod
    def create(cls, params: dict, number: int, now: int) -> dict:
        flow = params["workflow"]
        steps = {s["step"]: {"state": "new", "id": None, "do": fresh_call(), "undo": fresh_call()}
                 for s in flow["steps"]}
        return {"number": number, "saga": params["saga"], "workflow": flow, "url": params["url"],
                "businessKey": params.get("businessKey"), "input": params.get("input") or {},
                "deadline": now + flow.get("deadline_ms", 365 * 86400000), "steps": steps,
                "halted": False, "end": None, "entries": []}

    def save(self) -> None:
        self.store.put(self.r["number"], self.r)

    def note(self, entry: str, name: str, side: str) -> None:
        if self.journal:
            self.r["entries"].append({"entry": entry, "step": name, "key": self.key(name, side)})

    def mark(self, name: str, state: str) -> None:
        self.steps[name]["state"] = state
        self.save()

    def recover(self) -> None:
        self.restarted = True
        if not self.keep_tries:
            for step in self.steps.values():
                step["do"]["tries"] = step["undo"]["tries"] = 0

    def started_again(self) -> None:
        """A repeated start changes nothing."""

    def finish(self, state: str) -> None:
        self.r["end"] = {"state": state, "open": self.open_steps()} if state == "escalated" else {"state": state}
        self.save()
        self.loop.cancel(self)
        self.running.clear()

    def open_steps(self) -> list[str]:
        return [n for n in self.names if not self.reads(n) and (
            self.state(n) in STANDING or self.state(n) == "calling" and self.steps[n]["do"]["unknown"])]

    def bounced(self, name: str) -> None:
        step = self.steps[name]
        if step.get("bounced") or step["state"] != "reversed":
            return
        step.update(bounced=True, state="done", undo=self.next_inverse(step["undo"]))
        if not self.redo_bounce:
            self.finish("escalated")
            return
        self.loop.cancel(self)
        self.running.clear()
        self.r.update(end=None, deadline=self.loop.now + self.r["workflow"].get("deadline_ms", 365 * 86400000))
        self.r["undoing"] = True
        self.save()
        self.loop.spawn(self, self.run())

    def next_inverse(self, old: dict) -> dict:
        return fresh_call(old["generation"] + 1)

    # The document.

    def state(self, name: str) -> str:
        return self.steps[name]["state"]

    def skipped(self, name: str) -> bool:
        when = self.docs[name].get("when")
        return when is not None and self.r["input"].get(when) is not True

    def reads(self, name: str) -> bool:
        return self.docs[name].get("class") == "read-only"

    def tentative(self, name: str) -> bool:
        return self.docs[name].get("class") == "tentative"

    def has_status(self, name: str) -> bool:
        return self.docs[name]["provider"].get("status", "none") != "none"

    def bases(self, name: str) -> set[str]:
        """All that a step builds on, also through others."""
        if name not in self.above:
            direct = self.docs[name].get("after", [])
            self.above[name] = set(direct).union(*(self.bases(n) for n in direct))
        return self.above[name]

    def dependents(self, name: str) -> list[str]:
        return [n for n in self.names if name in self.bases(n)]

    def key(self, name: str, side: str) -> str:
        return side + "-" + digest(self.r["saga"], name, self.steps[name][side]["generation"])

    def backoff(self, name: str) -> int:
        return self.docs[name].get("retries", {}).get("backoff_ms", 50)

    def longest_pause(self, name: str) -> int:
        return max(100 * self.backoff(name), 5000)

    def pause(self, name: str, tries: int) -> int:
        return self.backoff(name)

    def poll_pause(self, name: str, asked: int) -> int:
        return min(self.backoff(name) << min(asked - 1, 20), self.longest_pause(name) // 2)

    def has_tries(self, name: str, side: str) -> bool:
        return self.steps[name][side]["tries"] < self.docs[name].get("retries", {}).get("attempts", 3)

    def remembered(self, name: str, side: str) -> bool:
        provider, first = self.docs[name]["provider"], self.steps[name][side]["first"]
        if side == "do" and not provider.get("remembers_keys"):
            return False
        life = provider.get("forgets_keys_after_ms")
        return life is None or first is None or self.loop.now < first + life

    def too_late(self, name: str) -> bool:
        limit = self.docs[name]["compensation"].get("deadline_ms")
        return limit is not None and self.loop.now > self.steps[name]["began"] + limit

    def may_post(self, name: str, side: str) -> bool:
        if not self.has_tries(name, side) or side == "undo" and self.too_late(name):
            return False
        return not self.steps[name][side]["unknown"] or self.reads(name) or self.remembered(name, side)

    # Calls.

    def classify(self, reply: Reply, side: str) -> str:
        if reply.status == 200:
            return "ok"
        if reply.status == 409 and "code" not in reply.body:
            return "refused"
        return "later" if reply.status in (429, 503) else "unknown"

    def body(self, name: str, side: str) -> dict:
        return {"input": self.r["input"]} if side == "do" else {"id": self.steps[name]["id"]}

    def still_unknown(self, before: bool, kind: str) -> bool:
        return kind == "unknown" or kind == "later" and before

    def held(self, name: str, what: str) -> int:
        return self.holds.get((name, what), 0)

    def post(self, name: str, side: str) -> Generator:
        """One try. It is on disk as unknown before it leaves."""
        step = self.steps[name]
        call = step[side]
        before = call["unknown"]
        step.setdefault("began", self.loop.now)
        if call["first"] is None:
            call["first"] = self.loop.now
        call["unknown"] = True
        self.note("intent", name, side)
        self.mark(name, "calling" if side == "do" else "undoing")
        url = f"{self.r['url']}/{quote(name)}" + ("/inverse" if side == "undo" else "")
        reply = yield Call("POST", url, self.key(name, side), self.body(name, side))
        kind = self.classify(reply, side)
        call["tries"] += 1
        call["unknown"] = self.still_unknown(before, kind)
        self.holds[name, side] = self.loop.now + max(self.pause(name, call["tries"]), reply.retry_ms)
        return kind, reply

    def get(self, name: str) -> Generator:
        while self.held(name, "get") > self.loop.now:
            yield self.held(name, "get")
        reply = yield Call("GET", f"{self.r['url']}/{quote(name)}")
        self.holds[name, "get"] = self.loop.now + reply.retry_ms
        return self.read_status(name, reply), reply

    def read_status(self, name: str, reply: Reply) -> str:
        if reply.status == 200:
            return reply.body.get("state", "error")
        if reply.status == 404:
            return "never" if reply.body.get("final") is True else "not yet"
        return "cannot say" if reply.status == 501 else "error"

    def can_ask_now(self, name: str) -> bool:
        return self.has_status(name) and self.held(name, "get") <= self.loop.now

    def turn(self, name: str, side: str) -> Generator:
        """Waits out the pause, and says whether a POST is still allowed then."""
        if self.held(name, side) > self.loop.now:
            yield self.held(name, side)
        return self.may_post(name, side)

    # Forward.

    def doomed(self) -> bool:
        return any(self.state(n) in ("failed", "lost", "reversed") for n in self.names)

    def took_effect(self, name: str, ident: str | None) -> None:
        self.steps[name]["id"] = ident
        self.steps[name]["do"]["unknown"] = False
        self.note("committed", name, "do")
        self.mark(name, "done")

    def fail(self, name: str) -> None:
        self.note("failed", name, "do")
        self.mark(name, "failed")

    def gone(self, name: str) -> None:
        self.note("compensated", name, "do" if self.steps[name]["undo"]["first"] is None else "undo")
        self.mark(name, "reversed")

    def settle(self, name: str) -> Generator:
        """One GET about an unknown step; says whether it is settled."""
        status, reply = yield from self.get(name)
        step = self.steps[name]
        if status == "committed":
            self.took_effect(name, reply.body.get("id"))
        elif status == "reversed":
            self.note("committed", name, "do")
            self.gone(name)
        elif status == "never" and self.rekey and self.has_tries(name, "do"):
            step["do"] = {**fresh_call(step["do"]["generation"] + 1), "tries": step["do"]["tries"]}
            self.save()
        elif status == "never":
            self.fail(name)
        return status in ("committed", "reversed", "never")

    def forward(self, name: str) -> Generator:
        asked = 0
        while self.state(name) in ("new", "calling"):
            call = self.steps[name]["do"]
            doubt = call["unknown"] and not self.reads(name)
            if not doubt and self.doomed():
                self.mark(name, "dropped")
            elif self.may_post(name, "do"):
                if doubt and self.ask_first and self.can_ask_now(name) and (yield from self.settle(name)):
                    continue
                if not (yield from self.turn(name, "do")) or not doubt and self.doomed():
                    continue
                kind, reply = yield from self.post(name, "do")
                if kind == "ok":
                    self.took_effect(name, reply.body.get("id"))
                elif kind == "refused":
                    self.fail(name)
                else:
                    self.save()
            elif not doubt:
                self.fail(name)
            elif not self.has_status(name):
                self.mark(name, "lost")
            elif not (yield from self.settle(name)):
                asked += 1
                if asked >= self.patience:
                    self.mark(name, "lost")
                else:
                    yield self.loop.now + self.poll_pause(name, asked)

    def startable(self, name: str) -> bool:
        return all(self.state(n) == "done" for n in self.bases(name) if not self.skipped(n))

    def launch(self, name: str, work: Generator) -> None:
        def tracked() -> Generator:
            yield from work
            self.running.discard(name)
        self.running.add(name)
        self.loop.spawn(self, tracked())

    def go_forward(self) -> Generator:
        while True:
            todo = [n for n in self.names if self.state(n) == "calling"]
            if not self.doomed():
                todo += [n for n in self.names if self.state(n) == "new" and self.startable(n)]
            for name in todo:
                if name not in self.running and len(self.running) < self.width:
                    self.launch(name, self.forward(name))
            if not self.running:
                return
            yield None

    def check_holds(self) -> Generator:
        """Reads every tentative step, all in one round without a pause."""
        rounds = 0
        while True:
            for name in filter(self.tentative, self.names):
                status, _ = yield from self.get(name)
                if status == "reversed":
                    self.gone(name)
                    return
                if status not in ("committed", "cannot say"):
                    rounds += 1
                    yield max(self.held(name, "get"), self.loop.now + self.poll_pause(name, rounds))
                    break
            else:
                return
