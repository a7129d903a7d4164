"""The receipt of a composite, and the requests of the contract."""
from __future__ import annotations

import os

from composite import SPLIT, Base
from runtime import Loop


class Reporting(Base):
    """The state follows from the record alone."""

    def state_of_split(self) -> str:
        r = self.r
        if any(name not in r["undone"] for name in r["refused"]):
            return "UNKNOWN"
        return "CONTAINED" if self.all_answered() and all(n in r["undone"] for n in r["posted"]) else "COMPENSATING"

    def state(self) -> str:
        r = self.r
        if r["decision"] == "ABORT":
            return "NON_EFFECTIVE" if self.aborted_after_release and not r["finished"] else "ABORTED"
        if r["decision"] is None:
            return "PREPARED" if self.interim_states and self.all_voted() else "NON_EFFECTIVE"
        if self.have_posted(self.required):
            return "EFFECTUATED"
        if self.split():
            return self.state_of_split()
        if all(c["childId"] in r["never"] for c in self.voters):
            return "STALLED"
        return "COMMIT_DECIDED" if self.interim_states else "NON_EFFECTIVE"

    def receipts(self) -> list[dict]:
        return [x for x in (*self.r["posted"].values(), *self.r["undone"].values()) if x]

    def receipt(self) -> dict | None:
        state = self.state()
        reason = "EF-047" if state in SPLIT else self.r["reason"] if state == "ABORTED" else None
        return {**self.about, "profile": self.r["profile"], "state": state, "receipts": self.receipts(),
                "consume": "CONSUMED" if state == "EFFECTUATED" else "NOT_CONSUMED",
                **({"reasonCode": reason} if reason else {})}


class Server:
    def __init__(self, loop: Loop, kind: type[Reporting]) -> None:
        self.loop, self.kind = loop, kind
        self.composites: dict[tuple, Reporting] = {}

    def adopt(self, record: dict) -> Reporting:
        composite = self.composites[self.kind.identity(record)] = self.kind(self.loop, self.store, record)
        return composite

    def initialize(self, params: dict) -> dict:
        self.loop.now = params["now"]
        folder = params.get("dataDir") or os.environ["FINALITY_DATA_DIR"]
        os.makedirs(folder, exist_ok=True)
        self.store = self.kind.store_type(folder)
        for record in self.store.load():
            self.adopt(record).resume()
        claims = {name: True for name in ("mitigation", "compensation") if getattr(self.kind, name)}
        return {"protocolVersion": "0.1", "coordinator": {"name": "trial-coordinator", "version": "1"},
                "capabilities": claims}

    def effectuate(self, given: dict) -> dict:
        if reason := self.kind.refusal(given):
            return {"accepted": False, "reasonCode": reason}
        if known := self.composites.get(self.kind.identity(given)):
            known.given_again()
        else:
            composite = self.adopt(self.kind.create(given, len(self.composites)))
            composite.acts = {c["childId"]: c["act"] for c in given["children"] if "act" in c}
            composite.save()
            self.loop.spawn(composite.run())
        return {"accepted": True}

    def request(self, method: str, params: dict) -> dict:
        if method == "initialize":
            return {"result": self.initialize(params)}
        if method == "coordinator.effectuate":
            return {"result": self.effectuate(params)}
        if method == "coordinator.receipt":
            composite = self.composites.get(self.kind.identity(params))
            receipt = composite and composite.receipt()
            return {"result": receipt} if receipt else {"error": {"code": -32010, "message": "no receipt"}}
        if method == "clock.advance":
            self.loop.advance(params["ms"])
            return {"result": {"now": self.loop.now}}
        if method == "shutdown":
            return {"result": {}}
        return {"error": {"code": -32601, "message": "no such method"}}
