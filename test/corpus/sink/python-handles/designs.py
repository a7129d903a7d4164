"""Eight right sinks."""
import time

from base import Sink, handle_in, rejected
from engine import DECISIONS, OPEN, UNDECIDED
from stores import Files, Snapshot, Sqlite
from wire import DEFINITE, RpcError


class Outbox(Sink):
    """Requests only record the decision; a worker posts and releases in batches, and backs off."""

    store_type = Sqlite
    retry_ms = 2000
    batch_ms = 5000

    def pause(self, failures: int) -> float:
        return min(1000 * 2 ** min(failures, 10), 300_000)

    async def on_told(self, record: dict, aborting: bool) -> None:
        if record["state"] not in UNDECIDED:
            return
        since = self.now()
        await self.consult(record)
        if record["state"] in UNDECIDED:
            self.plan(record, since)
        else:
            self.timers["promise", record["handleId"]] = (self.now() // self.batch_ms + 1) * self.batch_ms


class Poller(Sink):
    """Finds decisions by reading the log twice a minute; a message makes it look only in HOLD."""

    store_type = Files
    retry_ms = 5000
    poll_ms = 30_000
    claims = {"webhooks": None, "ttl": {"minMs": 5000, "maxMs": 86_400_000}}
    without = ("world.event",)

    def plan(self, record: dict, since: float) -> None:
        super().plan(record, since)
        if record["state"] == "PREPARED":
            self.timers["promise", record["handleId"]] = min(record["deadline"], since + self.poll_ms)

    async def on_told(self, record: dict, aborting: bool) -> None:
        if record["state"] == "HOLD":
            await self.pursue(record)


class Ledger(Sink):
    """Reserves in its own books, and answers an abort by trying to write ABORT."""

    store_type = Snapshot
    retry_ms = 500
    claims = {"reservesAt": "sink"}

    async def reserve(self, record: dict) -> dict:
        return {"accepted": True}

    async def ask_release(self, reservation: str, handle_id: str) -> bool:
        return True

    async def on_told(self, record: dict, aborting: bool) -> None:
        await self.pursue(record, give_up=aborting)


class Serial(Sink):
    """One call at a time, few capabilities, no receipts, and a clock that steps between timers."""

    retry_ms = 10_000
    most_steps = 12
    in_doubt = False
    claims = {"concurrency": 1, "revocation": None, "faults": None, "webhooks": None, "providerExpiryMs": 604_800_000}
    without = ("sink.revoke", "fault.set", "world.event", "sink.effects", "sink.reservations")

    def receipt(self, record: dict, decision: str) -> dict | None:
        return None

    async def initialize(self, params: dict) -> dict:
        answer = await super().initialize(params)
        await self.drain()
        return answer

    async def advance(self, params: dict) -> dict:
        if not isinstance(params.get("ms"), (int, float)):
            raise RpcError(-32602, "INVALID_PARAMS")
        end = self.clock + params["ms"]
        await self.drain()
        for _ in range(self.most_steps):
            self.clock = max(self.clock, min([end, *self.timers.values()]))
            await self.drain()
        self.clock = max(self.clock, end)
        await self.drain()
        return {"now": end}

    async def reserve(self, record: dict) -> dict:
        """Asks again after a lost reply. A refusal does not prove that the first call did nothing."""
        answer = await super().reserve(record)
        self.in_doubt = not answer
        for _ in range(2):
            answer = answer or await super().reserve(record)
        return answer

    async def not_reserved(self, reservation: str) -> None:
        await (self.release(reservation) if self.in_doubt else super().not_reserved(reservation))


class Rest(Sink):
    """Speaks plain HTTP, prefers Ed25519, and reads the log before it reserves as well as after."""

    claims = {"signatures": ["Ed25519", "HS256"]}

    async def initialize(self, params: dict) -> dict:
        from rest import RestClient

        self.client = RestClient(self.wire, params["log"]["url"], params["world"]["url"])
        return await super().initialize(params)

    async def call(self, method: str, params: dict) -> dict:
        return await self.client.call(method, params)

    async def promise(self, record: dict, params: dict) -> dict:
        value = await self.read_log(record)
        if value is None:
            raise await self.back_out({**record, "reservationId": ""}, "LOG_UNREACHABLE")
        if value in DECISIONS:
            return self.use_up(params, "LATE_PREPARE")
        return await super().promise(record, params)


class WallClock(Sink):
    """Runs on the time of the machine, and refuses to decide on request while its consume store is down."""

    retry_ms = 200
    claims = {"virtualClock": None}
    without = ("clock.advance",)

    def now(self) -> float:
        return time.time_ns() // 1_000_000

    def idle_seconds(self) -> float | None:
        waiting = [due for job, due in self.timers.items() if job not in self.running]
        return max(0, min(waiting) - self.now()) / 1000 if waiting else None

    async def decide(self, params: dict, aborting: bool) -> dict:
        if self.store_down:
            raise RpcError(DEFINITE, "EF-081")
        return await super().decide(params, aborting)


class NoPrepare(Sink):
    """Cannot reserve: it checks the handle when it is told to commit, and posts once."""

    store_type = Files
    claims = {"prepare": False, "reservesAt": None, "decisionTrust": None}

    async def prepare(self, params: dict) -> dict:
        return rejected("NO_PREPARE")

    async def reservations(self, params: dict) -> dict:
        return {"reservations": []}

    async def abort(self, params: dict) -> dict:
        handle_in(params)
        if self.of_child(params, "POSTING", "EFFECTUATED", "CANNOT_POST"):
            raise RpcError(DEFINITE, "ALREADY_COMMITTED")
        return {"decision": "NEVER_PREPARED"}

    async def commit(self, params: dict) -> dict:
        handle = handle_in(params)
        async with self.lock(params):
            genuine = self.genuine(handle)
            record = self.store["handles"].get(handle["handleId"]) if genuine else None
            if record is None:
                code = "EF-081" if self.store_down else self.defect(handle, params) if genuine else "EF-040"
                if code:
                    return rejected(code)
                record = self.new_record(handle, params)
                self.save(record, state="POSTING")
            elif not (self.addressed(handle, params) and self.same_names(record, params)):
                return rejected("EF-040")
            if record["state"] in OPEN:
                await self.pursue(record)
            return self.verdict(record, record["state"])


DESIGNS: dict[str, type[Sink]] = {
    "journal": Sink,
    "outbox": Outbox,
    "poller": Poller,
    "ledger": Ledger,
    "serial": Serial,
    "rest": Rest,
    "wall-clock": WallClock,
    "no-prepare": NoPrepare,
}
