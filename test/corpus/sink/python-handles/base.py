"""The half of the base sink that answers requests."""
import os

import proofs
from engine import DECISIONS, OPEN, Engine, pick
from wire import DEFINITE, INDEFINITE, RpcError, as_object

NAMES = ("compositeId", "compositeDigest", "childId")
BINDING = (*OPEN, "EFFECTUATED", "CANNOT_POST")
METHODS = {
    "initialize": "initialize", "shutdown": "shutdown", "clock.advance": "advance",
    "sink.stage": "stage", "sink.prepare": "prepare", "sink.commit": "commit", "sink.abort": "abort",
    "sink.status": "status", "sink.effects": "effects", "sink.reservations": "reservations",
    "sink.revoke": "revoke", "fault.set": "set_fault", "world.event": "event",
}


def rejected(code: str) -> dict:
    return {"decision": "REJECTED", "reasonCode": code}


def need(params: dict, kinds: type | tuple, *names: str) -> None:
    if not all(isinstance(params.get(name), kinds) for name in names):
        raise RpcError(-32602, "INVALID_PARAMS")


def handle_in(params: dict) -> dict:
    need(params, str, *NAMES)
    need(params, dict, "handle")
    return params["handle"]


class Sink(Engine):
    claims: dict = {}  # laid over the usual capabilities; None takes one away
    without: tuple[str, ...] = ()  # optional methods that are not offered
    started = False
    store_down = False

    def capabilities(self) -> dict:
        usual = {
            "prepare": True, "virtualClock": True, "world": True, "reservesAt": "provider",
            "retryMs": self.retry_ms, "ttl": {"minMs": self.retry_ms, "maxMs": 600_000},
            "revocation": True, "faults": ["consumeStore"], "webhooks": True, "decisionTrust": "reread",
        }
        return {name: value for name, value in {**usual, **self.claims}.items() if value is not None}

    async def handle(self, method: str, params: dict) -> dict:
        if method not in METHODS or method in self.without:
            raise RpcError(-32601, "NO_SUCH_METHOD")
        if not self.started and method not in ("initialize", "shutdown"):
            raise RpcError(DEFINITE, "NOT_INITIALIZED")
        return await getattr(self, METHODS[method])(params)

    async def initialize(self, params: dict) -> dict:
        self.keys = [as_object(key) for key in params.get("keys") or []]
        if not self.started:
            self.clock = params.get("now") or 0
            self.store = self.store_type(os.environ.get("FINALITY_DATA_DIR") or params["dataDir"])
            self.started = True
            self.recover()
        return {
            "protocolVersion": "0.2" if "0.2" in (params.get("protocolVersions") or []) else "0.1",
            "sink": {"name": self.name, "version": "1.0.0"},
            "sinkId": self.sink_id,
            "capabilities": self.capabilities(),
        }

    async def shutdown(self, params: dict) -> dict:
        return {}

    async def advance(self, params: dict) -> dict:
        need(params, (int, float), "ms")
        self.clock = end = self.clock + params["ms"]
        await self.drain()
        return {"now": end}

    async def stage(self, params: dict) -> dict:
        need(params, str, "compositeId", "childId")
        if "act" not in params:
            raise RpcError(-32602, "INVALID_PARAMS")
        self.store.put("staged", self.child_key(params), pick(params, "act"))
        return {}

    async def revoke(self, params: dict) -> dict:
        if params.get("generation") is None:
            need(params, str, "handleId")
        else:
            self.store.put("meta", "generation", params["generation"])
        if isinstance(params.get("handleId"), str):
            self.mark_revoked(params["handleId"])
        return {}

    def mark_revoked(self, handle_id: str) -> None:
        self.store.put("revoked", handle_id, True)

    async def set_fault(self, params: dict) -> dict:
        if params.get("consumeStore") is not None:
            self.store_down = params["consumeStore"] == "down"
        return {}

    async def event(self, params: dict) -> dict:
        for record in self.records("POSTING"):
            if self.post_key(record) == params.get("idempotencyKey"):
                self.on_event(record, params.get("type"))
        return {}

    def on_event(self, record: dict, kind: object) -> None:
        """An event only brings the next look at the provider forward."""
        self.timers["promise", record["handleId"]] = self.now()

    # Reports

    def records(self, *states: str) -> list[dict]:
        return [record for record in self.store["handles"].values() if record["state"] in states]

    def of_child(self, names: dict, *states: str) -> dict | None:
        key = self.child_key(names)
        return next((record for record in self.records(*states) if self.child_key(record) == key), None)

    def reason(self, record: dict) -> dict:
        code = {"HOLD": "EF-048", "CANNOT_POST": "CANNOT_POST"}.get(record["state"], record.get("refusal"))
        return {"reasonCode": code} if code else {}

    def receipt(self, record: dict, decision: str) -> dict | None:
        receipt = pick(record, *NAMES, "handleId", "actDigest")
        receipt.update(sinkId=self.sink_id, decision=decision, at=self.now())
        if decision == "EFFECTUATED":
            receipt["effectId"] = record["effectId"]
        return receipt

    def verdict(self, record: dict, decision: str) -> dict:
        answer = {"decision": decision, **(self.reason(record) if decision == record["state"] else {})}
        receipt = self.receipt(record, decision)
        return {**answer, "receipt": receipt} if receipt else answer

    async def status(self, params: dict) -> dict:
        need(params, str, "compositeId", "childId")
        for states in (BINDING, ("RELEASED",), ("REJECTED",)):
            if record := self.of_child(params, *states):
                return {"state": record["state"], **self.reason(record)}
        return {"state": "NEVER_PREPARED"}

    async def effects(self, params: dict) -> dict:
        done = self.records("EFFECTUATED")
        return {"effects": [pick(record, "compositeId", "childId", "actDigest") for record in done]}

    async def reservations(self, params: dict) -> dict:
        return {"reservations": [pick(record, "compositeId", "childId") for record in self.records(*OPEN)]}

    # Checks of a handle

    def key_fits(self, key: dict, signature: dict) -> bool:
        return key.get("use") == "ped" and key.get("alg") == signature.get("alg")

    def genuine(self, handle: dict) -> bool:
        """Signed by the authority, and a child's handle."""
        signature = as_object(handle.get("signature"))
        keys = [key for key in self.keys if key.get("kid") == signature.get("kid") and self.key_fits(key, signature)]
        signed = any(proofs.verify(key, handle) for key in keys)
        return signed and handle.get("handleType") != "COMPOSITE" and isinstance(handle.get("handleId"), str)

    def same_names(self, one: dict, other: dict) -> bool:
        return all(one.get(name) == other.get(name) for name in NAMES)

    def addressed(self, handle: dict, params: dict) -> bool:
        return handle.get("sinkId") == self.sink_id and self.same_names(handle, params)

    def digest(self, act: object) -> str:
        return "sha256:" + proofs.sha256(proofs.canonical(act))

    def expired(self, handle: dict) -> bool:
        return self.now() >= handle["expiresAt"]

    def withdrawn(self, handle: dict) -> bool:
        generation, current = handle.get("generation"), self.store["meta"].get("generation", 1)
        return handle["handleId"] in self.store["revoked"] or isinstance(generation, bool) or generation != current

    def defect(self, handle: dict, params: dict) -> str | None:
        """Why a genuine handle that is new cannot be used now."""
        staged = self.store["staged"].get(self.child_key(params))
        if staged is None or self.digest(staged["act"]) != handle.get("actDigest"):
            return "EF-023"
        if not self.addressed(handle, params):
            return "EF-040"
        if type(handle.get("expiresAt")) not in (int, float) or self.expired(handle) or self.withdrawn(handle):
            return "EF-041"
        return "EF-040" if self.of_child(params, *BINDING) else None

    def new_record(self, handle: dict, params: dict) -> dict:
        return {**pick(handle, *NAMES, "handleId", "actDigest"), **self.store["staged"][self.child_key(params)]}

    def use_up(self, params: dict, code: str) -> dict:
        handle_id = params["handle"]["handleId"]
        if handle_id not in self.store["handles"]:
            self.save(pick(params, *NAMES), handleId=handle_id, state="REJECTED", refusal=code)
        return rejected(code)

    # Prepare

    async def prepare(self, params: dict) -> dict:
        handle = handle_in(params)
        need(params, (int, float), "ttlMs")
        async with self.lock(params):
            if self.store_down:
                return rejected("EF-081")
            if not self.genuine(handle):
                return rejected("EF-040")
            if record := self.store["handles"].get(handle["handleId"]):
                same = self.same_names(record, params) and record.get("actDigest") == handle.get("actDigest")
                if same and record["state"] in OPEN and self.addressed(handle, params):
                    return self.prepare_again(record, params)
                return rejected("EF-040")
            code = self.defect(handle, params)
            return rejected(code) if code else await self.promise(self.new_record(handle, params), params)

    def prepare_again(self, record: dict, params: dict) -> dict:
        return self.verdict(record, "PREPARED")

    def reservation_id(self, record: dict) -> str:
        serial = self.store["meta"].get("serial", 0) + 1
        self.store.put("meta", "serial", serial)
        return f"{self.sink_id}-r{serial}"

    async def reserve(self, record: dict) -> dict:
        params = pick(record, "reservationId", "handleId", "compositeId", "childId")
        try:
            return await self.call("world.reserve", {**params, "idempotencyKey": "reserve-" + record["reservationId"]})
        except RpcError as error:
            return {"accepted": False} if error.definite else {}

    async def promise(self, record: dict, params: dict) -> dict:
        reservation = record["reservationId"] = self.reservation_id(record)
        self.store.put("reservations", reservation, record["handleId"])
        answer = await self.reserve(record)
        if answer.get("accepted") is False:
            refusal = self.use_up(params, "ACT_REFUSED") if answer.get("final") is True else None
            await self.not_reserved(reservation)
            if refusal:
                return refusal
            raise RpcError(INDEFINITE if reservation in self.store["reservations"] else DEFINITE, "NOT_NOW")
        if answer.get("accepted") is not True:
            raise await self.back_out(record, "PROVIDER_UNREACHABLE")
        value = await self.read_log(record)
        if self.withdrawn(params["handle"]):
            refusal = rejected("EF-041")
        elif value in DECISIONS:
            refusal = self.use_up(params, "LATE_PREPARE")
        elif value is None:
            raise await self.back_out(record, "LOG_UNREACHABLE")
        elif record["handleId"] in self.store["handles"]:
            refusal = rejected("EF-040")  # taken meanwhile under the name of another child
        else:
            self.save(record, state="PREPARED", deadline=self.now() + params["ttlMs"])
            self.plan(record, self.now())
            return self.verdict(record, "PREPARED")
        await self.release(reservation)
        return refusal

    async def not_reserved(self, reservation: str) -> None:
        self.store.put("reservations", reservation, None)

    async def back_out(self, record: dict, reason: str) -> RpcError:
        await self.release(record["reservationId"])
        left = record["handleId"] in self.store["reservations"].values()
        return RpcError(INDEFINITE if left else DEFINITE, reason)

    # Commit and abort

    async def commit(self, params: dict) -> dict:
        return await self.decide(params, False)

    async def abort(self, params: dict) -> dict:
        return await self.decide(params, True)

    async def decide(self, params: dict, aborting: bool) -> dict:
        handle = handle_in(params)
        async with self.lock(params):
            handle_id = handle.get("handleId")
            record = self.store["handles"].get(handle_id) if isinstance(handle_id, str) else None
            if record is None or record["state"] == "REJECTED":
                return await self.decide_unprepared(handle, params)
            return await self.decide_promised(record, params, aborting)

    async def decide_promised(self, record: dict, params: dict, aborting: bool) -> dict:
        if not self.same_names(record, params):
            return rejected("EF-040")
        if record["state"] in OPEN:
            await self.on_told(record, aborting)
        return self.verdict(record, record["state"])

    async def on_told(self, record: dict, aborting: bool) -> None:
        await self.pursue(record)

    def presentable(self, handle: dict, params: dict) -> bool:
        return self.genuine(handle) and self.addressed(handle, params)

    async def decide_unprepared(self, handle: dict, params: dict) -> dict:
        if not self.presentable(handle, params) or self.of_child(params, *BINDING):
            return rejected("EF-040")
        released = self.of_child(params, "RELEASED")
        if (released and self.same_names(released, params)) or await self.read_log(params) in DECISIONS:
            return self.use_up(params, "LATE_PREPARE")
        return {"decision": "NEVER_PREPARED"}
