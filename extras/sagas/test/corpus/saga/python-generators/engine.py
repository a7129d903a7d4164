"""The way back of a saga, and the requests of the contract."""
from __future__ import annotations

import os

from runtime import Loop
from saga import STANDING, Saga

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Generator


class Base(Saga):
    def halt(self, name: str) -> None:
        """After this, no other inverse begins."""
        self.r["halted"] = self.r["workflow"].get("after_failed_inverse") != "go on"
        self.mark(name, "stuck")

    def is_reversed(self, name: str) -> Generator:
        status, _ = yield from self.get(name)
        if status == "reversed":
            self.gone(name)
        return status == "reversed"

    def confirm(self, name: str, limit: float) -> Generator:
        asked = 0
        while not (yield from self.is_reversed(name)):
            asked += 1
            if asked >= limit:
                self.mark(name, "stuck")
                return
            yield self.loop.now + self.poll_pause(name, asked)

    def undo(self, name: str) -> Generator:
        call = self.steps[name]["undo"]
        while not call["accepted"]:
            if not self.may_post(name, "undo"):
                if call["unknown"] and self.has_status(name):
                    yield from self.confirm(name, self.patience)
                else:
                    self.mark(name, "stuck")
                return
            if call["unknown"] and self.can_ask_now(name) and (yield from self.is_reversed(name)):
                return
            if not (yield from self.turn(name, "undo")):
                continue
            kind, _ = yield from self.post(name, "undo")
            if kind == "refused":
                self.note("failed", name, "undo")
            if kind == "refused" or kind == "later" and not self.has_tries(name, "undo"):
                self.halt(name)
                return
            call["accepted"] = kind == "ok"
            self.save()
        if self.has_status(name):
            yield from self.confirm(name, float("inf"))
        else:
            self.mark(name, "unconfirmed")

    def in_the_way(self, name: str) -> bool:
        if self.reads(name) or self.state(name) == "unconfirmed" and self.undo_below_unconfirmed:
            return False
        return self.state(name) in STANDING

    def undoable(self) -> list[str]:
        if self.r["halted"] or self.leave_rest and any(self.state(n) == "stuck" for n in self.names):
            return []
        return [n for n in reversed(self.names) if self.state(n) == "done" and not self.reads(n)
                and not any(self.in_the_way(d) for d in self.dependents(n))]

    def go_back(self) -> Generator:
        """Inverses go out in waves; those that have begun are ended first."""
        while True:
            wave = [n for n in self.names if self.state(n) == "undoing"]
            if not wave:
                wave = self.undoable()[:self.undo_width]
                if not wave:
                    return
                for name in wave:
                    if self.tentative(name) and self.can_ask_now(name) and (yield from self.is_reversed(name)):
                        continue
                    if not self.docs[name].get("compensation"):
                        self.mark(name, "stuck")
            for name in wave:
                if self.state(name) in ("done", "undoing"):
                    self.launch(name, self.undo(name))
            while self.running:
                yield None

    def run(self) -> Generator:
        if not self.r.get("undoing"):
            yield from self.go_forward()
            if any(self.state(n) == "lost" for n in self.names):
                self.finish("escalated")
                return
            if not self.doomed():
                yield from self.check_holds()
            if not self.doomed():
                self.finish("success")
                return
            self.r["undoing"] = True
            self.save()
        yield from self.go_back()
        self.finish("escalated" if self.open_steps() else "compensated")


class Engine:
    def __init__(self, kind: type[Base]) -> None:
        self.kind, self.loop = kind, Loop()
        self.sagas: dict[str, Base] = {}

    def deadlines(self) -> list[int]:
        return [s.r["deadline"] for s in self.sagas.values() if not s.r["end"]]

    def expire(self) -> None:
        for saga in self.sagas.values():
            if not saga.r["end"] and saga.r["deadline"] <= self.loop.now:
                saga.finish("escalated")

    def adopt(self, record: dict) -> Base:
        saga = self.sagas[self.kind.identity(record["saga"])] = self.kind(self.loop, self.store, record)
        if not record["end"]:
            self.loop.spawn(saga, saga.run())
        return saga

    def initialize(self, params: dict) -> dict:
        self.loop.now = params["now"]
        folder = params.get("dataDir") or os.environ["FINALITY_DATA_DIR"]
        os.makedirs(folder, exist_ok=True)
        self.store = self.kind.store_type(folder)
        for record in self.store.load():
            self.adopt(record).recover()
        self.expire()
        claims = {"virtualClock": True, **({"journal": True} if self.kind.journal else {})}
        return {"protocolVersion": "0.2", "orchestrator": {"name": "orchestrator", "version": "1"},
                "capabilities": claims}

    def request(self, ident: object, method: str, params: dict) -> None:
        loop = self.loop
        saga = self.sagas.get(self.kind.identity(params.get("saga", "")))
        result: dict = {}
        if method == "initialize":
            result = self.initialize(params)
        elif method == "clock.advance":
            loop.now += params["ms"]
            self.expire()
            loop.fire()
            loop.advances.append(ident)
            return
        elif method == "shutdown":
            loop.write(ident, result={})
            os._exit(0)
        elif method == "saga.start":
            if saga:
                saga.started_again()
            else:
                self.adopt(self.kind.create(params, len(self.sagas), loop.now)).save()
        elif method not in ("saga.result", "saga.bounced", "saga.journal"):
            loop.write(ident, error={"code": -32601, "message": "no such method"})
            return
        elif not saga:
            loop.write(ident, error={"code": -32602, "message": "no such saga"})
            return
        elif method == "saga.result":
            result = saga.r["end"] or {"state": "running"}
        elif method == "saga.bounced":
            saga.bounced(params["step"])
        else:
            result = {"entries": saga.r["entries"]}
        loop.write(ident, result=result)
