"""Faulty programs: each is one small override of a right design. programs.json has the schedules."""
from __future__ import annotations

import os

from designs import AskFirst, Parallel, Patient, Rekey, Thorough
from engine import Base
from runtime import Reply
from saga import digest, fresh_call

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Generator


class KeyOfOperation(Base):
    def key(self, name: str, side: str) -> str:
        doc = self.docs[name]
        return side + "-" + digest(self.r["saga"], doc["provider"]["name"], doc["forward"]["operation"])


class TrimmedId(Base):
    @classmethod
    def identity(cls, saga: str) -> str:
        return saga.strip().lower()


class InverseKeyPerProcess(Parallel):
    nonce = os.urandom(4).hex()

    def key(self, name: str, side: str) -> str:
        return super().key(name, side) + (self.nonce if side == "undo" else "")


class LastAnswerCounts(Base):
    def still_unknown(self, before: bool, kind: str) -> bool:
        return kind == "unknown"


class BusyInverseIsRefused(Base):
    def classify(self, reply: Reply, side: str) -> str:
        return "refused" if side == "undo" and reply.status == 409 else super().classify(reply, side)


class RecoveryTrustsNotFound(AskFirst):
    def read_status(self, name: str, reply: Reply) -> str:
        return "never" if self.restarted and reply.status == 404 else super().read_status(name, reply)


class SlidingKeyAge(Base):
    def post(self, name: str, side: str) -> Generator:
        self.steps[name][side]["first"] = self.loop.now
        return super().post(name, side)


class InverseKeyAgeLost(Base):
    def recover(self) -> None:
        super().recover()
        for step in self.steps.values():
            step["undo"]["first"] = None


class KeyAgeBeforePause(Base):
    def turn(self, name: str, side: str) -> Generator:
        allowed = yield from super().turn(name, side)
        return allowed or side == "do"


class StartMovesDeadline(Base):
    def started_again(self) -> None:
        if not self.r["end"]:
            self.r["deadline"] = self.loop.now + self.r["workflow"]["deadline_ms"]
            self.save()


class DowntimeNotCounted(Patient):
    def save(self) -> None:
        self.r["left"] = self.r["deadline"] - self.loop.now
        super().save()

    def recover(self) -> None:
        super().recover()
        self.r["deadline"] = self.loop.now + self.r["left"]


class HaltForgotten(Parallel):
    def recover(self) -> None:
        super().recover()
        self.r["halted"] = False


class DirectDependentsOnly(Parallel):
    def dependents(self, name: str) -> list[str]:
        return [n for n in self.names if name in self.docs[n].get("after", [])]


class WindowOnlyAtFirstTry(Base):
    def too_late(self, name: str) -> bool:
        return self.steps[name]["undo"]["first"] is None and super().too_late(name)


class WindowFromConfirmation(Base):
    def took_effect(self, name: str, ident: str | None) -> None:
        self.steps[name]["began"] = self.loop.now
        super().took_effect(name, ident)


class IdFromGetNotSaved(AskFirst):
    def settle(self, name: str) -> Generator:
        settled = yield from super().settle(name)
        if self.state(name) == "done":
            # The id stays in a cache, and the record is written without it.
            self.__dict__.setdefault("ids", {})[name] = self.steps[name]["id"]
            self.steps[name]["id"] = None
            self.save()
        return settled

    def body(self, name: str, side: str) -> dict:
        cached = self.__dict__.get("ids", {})
        return {"id": cached[name]} if side == "undo" and name in cached else super().body(name, side)


class RecoveryTrustsAcceptance(Base):
    def recover(self) -> None:
        super().recover()
        for step in self.steps.values():
            if step["state"] == "undoing" and step["undo"]["accepted"]:
                step["state"] = "reversed"


class BounceInMemory(Base):
    def bounced(self, name: str) -> None:
        self.r["end"] = {"state": "escalated", "open": [name]}


class BounceKeyNotKept(Thorough):
    def recover(self) -> None:
        super().recover()
        for step in self.steps.values():
            step["undo"]["generation"] = 0


class LateBounceIgnored(Rekey):
    def bounced(self, name: str) -> None:
        # Past its deadline the saga is taken for archived.
        if self.loop.now < self.r["deadline"]:
            super().bounced(name)


class HoldCheckFailsOpen(Base):
    def check_holds(self) -> Generator:
        for name in filter(self.tentative, self.names):
            if (yield from self.is_reversed(name)):
                return


class DeadlineOmitsUnknown(Patient):
    def open_steps(self) -> list[str]:
        return [n for n in super().open_steps() if self.state(n) != "calling"]


class GetIgnoresRetryAfter(Base):
    def get(self, name: str) -> Generator:
        result = yield from super().get(name)
        if self.state(name) == "undoing":
            self.holds.pop((name, "get"))
        return result


class SharedTries(Base):
    def undo(self, name: str) -> Generator:
        step = self.steps[name]
        if step["undo"]["first"] is None:
            step["undo"] = {**fresh_call(), "tries": max(step["do"]["tries"] - 1, 0)}
        return super().undo(name)


class RecoveryConsumesMarker(Base):
    def recover(self) -> None:
        super().recover()
        cut_off = [s["do"] for s in self.steps.values() if s["state"] == "calling" and s["do"]["unknown"]]
        # The marker is cleared on disk as soon as it has been read.
        for call in cut_off:
            call["unknown"] = False
        self.save()
        for call in cut_off:
            call["unknown"] = True


class InputNotRestored(Parallel):
    def body(self, name: str, side: str) -> dict:
        return {"input": {}} if side == "do" and self.restarted else super().body(name, side)


FAULTS: dict[str, type[Base]] = {
    "key-of-operation": KeyOfOperation,
    "trimmed-id": TrimmedId,
    "inverse-key-per-process": InverseKeyPerProcess,
    "last-answer-counts": LastAnswerCounts,
    "busy-inverse-is-refused": BusyInverseIsRefused,
    "recovery-trusts-not-found": RecoveryTrustsNotFound,
    "sliding-key-age": SlidingKeyAge,
    "inverse-key-age-lost": InverseKeyAgeLost,
    "key-age-before-pause": KeyAgeBeforePause,
    "start-moves-deadline": StartMovesDeadline,
    "downtime-not-counted": DowntimeNotCounted,
    "halt-forgotten": HaltForgotten,
    "direct-dependents-only": DirectDependentsOnly,
    "window-only-at-first-try": WindowOnlyAtFirstTry,
    "window-from-confirmation": WindowFromConfirmation,
    "id-from-get-not-saved": IdFromGetNotSaved,
    "recovery-trusts-acceptance": RecoveryTrustsAcceptance,
    "bounce-in-memory": BounceInMemory,
    "bounce-key-not-kept": BounceKeyNotKept,
    "late-bounce-ignored": LateBounceIgnored,
    "hold-check-fails-open": HoldCheckFailsOpen,
    "deadline-omits-unknown": DeadlineOmitsUnknown,
    "get-ignores-retry-after": GetIgnoresRetryAfter,
    "shared-tries": SharedTries,
    "recovery-consumes-marker": RecoveryConsumesMarker,
    "input-not-restored": InputNotRestored,
}
