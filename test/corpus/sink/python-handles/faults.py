"""Twenty-six sinks with one bug each. programs.json says what each one breaks."""
import json
from collections.abc import Callable

from base import Sink, rejected
from engine import UNDECIDED, Job
from proofs import sha256
from tasks import Lock
from wire import DEFINITE, RpcError, Wire

FAULTS: dict[str, type[Sink]] = {}


def fault(name: str) -> Callable[[type[Sink]], type[Sink]]:
    return lambda kind: FAULTS.setdefault(name, kind)


# The wire, ids and handles


class ChunkWire(Wire):
    def lines(self, chunk: bytes) -> list[bytes]:
        return super().lines(chunk.decode("utf-8", "replace").encode())


@fault("decodes-each-chunk")
class DecodesEachChunk(Sink):
    wire_type = ChunkWire


@fault("sorted-dumps-digest")
class SortedDumpsDigest(Sink):
    def digest(self, act: object) -> str:
        return "sha256:" + sha256(json.dumps(act, sort_keys=True, separators=(",", ":"), ensure_ascii=False))


@fault("joined-child-key")
class JoinedChildKey(Sink):
    def child_key(self, names: dict) -> str:
        return f"{names['compositeId']}:{names['childId']}"


@fault("any-key-use")
class AnyKeyUse(Sink):
    def key_fits(self, key: dict, signature: dict) -> bool:
        return key.get("alg") == signature.get("alg")


@fault("inclusive-expiry")
class InclusiveExpiry(Sink):
    def expired(self, handle: dict) -> bool:
        return self.now() > handle["expiresAt"]


@fault("volatile-revocations")
class VolatileRevocations(Sink):
    def mark_revoked(self, handle_id: str) -> None:
        self.store.remember("revoked", handle_id, True)


# Prepare


@fault("repeat-renews-ttl")
class RepeatRenewsTtl(Sink):
    def prepare_again(self, record: dict, params: dict) -> dict:
        if record["state"] == "PREPARED":
            self.save(record, deadline=self.now() + params["ttlMs"])
            self.plan(record, self.now())
        return super().prepare_again(record, params)


@fault("reservation-id-per-handle")
class ReservationIdPerHandle(Sink):
    def reservation_id(self, record: dict) -> str:
        return "r-" + sha256(record["handleId"])


@fault("definite-after-failed-cleanup")
class DefiniteAfterFailedCleanup(Sink):
    async def back_out(self, record: dict, reason: str) -> RpcError:
        await self.release(record["reservationId"])
        return RpcError(DEFINITE, reason)


@fault("lock-per-composite")
class LockPerComposite(Sink):
    def lock(self, names: dict) -> Lock:
        return self.locks[names["compositeId"]]


# Commit and abort


@fault("burns-unverified-handle")
class BurnsUnverifiedHandle(Sink):
    def presentable(self, handle: dict, params: dict) -> bool:
        return isinstance(handle.get("handleId"), str) and self.addressed(handle, params)


@fault("digest-from-message")
class DigestFromMessage(Sink):
    async def decide_promised(self, record: dict, params: dict, aborting: bool) -> dict:
        if self.child_key(record) != self.child_key(params):
            return rejected("EF-040")
        since = self.now()
        if record["state"] in UNDECIDED:
            value = await self.read_log(params)
            if value == "EMPTY" and self.now() >= record["deadline"]:
                value = await self.write_abort(record)
            self.learn(record, value)
        await self.carry_out(record)
        self.plan(record, since)
        return self.verdict(record, record["state"])


@fault("posts-latest-staging")
class PostsLatestStaging(Sink):
    def act_of(self, record: dict) -> object:
        return self.store["staged"][self.child_key(record)]["act"]


@fault("early-effect-id")
class EarlyEffectId(Sink):
    def receipt(self, record: dict, decision: str) -> dict | None:
        receipt = super().receipt(record, decision)
        if decision == "POSTING":
            receipt["effectId"] = self.post_key(record)
        return receipt


# The log and HOLD


@fault("retired-cas-as-abort")
class RetiredCasAsAbort(Sink):
    def refused_with(self, record: dict, answer: dict) -> str | None:
        return super().refused_with(record, {**answer, "retiredValue": "ABORT"})


@fault("blind-refusal-as-commit")
class BlindRefusalAsCommit(Sink):
    async def refused_blindly(self, record: dict) -> str | None:
        return "COMMIT"


@fault("volatile-register-id")
class VolatileRegisterId(Sink):
    def pin(self, composite: str, register: object) -> None:
        self.store.remember("registers", composite, register)


@fault("sticky-hold-code")
class StickyHoldCode(Sink):
    def learn(self, record: dict, value: str | None) -> None:
        if value is None:
            record["refusal"] = "EF-048"
        super().learn(record, value)


@fault("alerts-once-per-child")
class AlertsOncePerChild(Sink):
    def __init__(self, name: str, wire: Wire) -> None:
        super().__init__(name, wire)
        self.alerted: set[tuple[str, str]] = set()

    def alert(self, record: dict) -> None:
        subject = self.child_key(record), record["state"]
        if subject not in self.alerted:
            self.alerted.add(subject)
            super().alert(record)


@fault("hold-not-resumed")
class HoldNotResumed(Sink):
    def resume(self, record: dict) -> None:
        super().resume(record)
        if record["state"] == "HOLD" and record["deadline"] <= self.now():
            del self.timers["promise", record["handleId"]]


@fault("stale-timer-answer")
class StaleTimerAnswer(Sink):
    async def on_timer(self, record: dict) -> None:
        since = self.now()
        if record["state"] in UNDECIDED:
            await self.consult(record)
        async with self.lock(record):
            await self.carry_out(record)
            self.plan(record, since)


# What is owed to the provider


@fault("retry-needs-log")
class RetryNeedsLog(Sink):
    async def post(self, record: dict) -> None:
        if not record.get("sent") or await self.read_log(record) == "COMMIT":
            await super().post(record)


@fault("failed-lookup-as-absent")
class FailedLookupAsAbsent(Sink):
    async def look_up(self, record: dict) -> dict:
        return await super().look_up(record) or {"found": False}


@fault("uncapped-backoff")
class UncappedBackoff(Sink):
    def pause(self, failures: int) -> float:
        return self.retry_ms * 2 ** (failures - 1)


@fault("volatile-release-retries")
class VolatileReleaseRetries(Sink):
    def try_later(self, job: Job, since: float) -> None:
        kind, key = job
        if kind == "release":
            self.store.write(["reservations", key, None])
        super().try_later(job, since)


@fault("believes-refusal-event")
class BelievesRefusalEvent(Sink):
    def on_event(self, record: dict, kind: object) -> None:
        if kind == "effect.refused":
            self.cannot_post(record)
        else:
            super().on_event(record, kind)
