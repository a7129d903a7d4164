"""Faulty programs: each is one small override of a right design. programs.json has the schedules."""
from __future__ import annotations

from composite import progress
from designs import Forgetful, Insistent, InTurn, KeepsVotes, PresumedAbort, Ticking
from runtime import Reply
from server import Reporting

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Generator


class CheckCached(KeepsVotes):
    current: bool | None = None

    def check(self) -> Generator:
        self.current = self.current or (yield from super().check())
        return self.current


class RecoverySkipsCheck(KeepsVotes):
    def resume(self) -> None:
        self.ready_to_commit = self.all_voted()
        super().resume()

    def check(self) -> Generator:
        return True if self.restarted and self.ready_to_commit else (yield from super().check())


class PauseAfterCheck(Reporting):
    tried = False

    def cas(self, value: str) -> Generator:
        if self.tried:
            yield from self.rest(1)
        self.tried = True
        return (yield from super().cas(value))


class DeadlineInclusive(Reporting):
    def deadline(self) -> int:
        return self.r["deadlineAt"] + 1


class RestartGrantsGrace(InTurn):
    def resume(self) -> None:
        self.r["deadlineAt"] = max(self.r["deadlineAt"], self.loop.now + 30000)
        super().resume()


class BlindRefusalIsTheOpposite(Reporting):
    def after_cas(self, tried: str, reply: Reply) -> Generator:
        if reply.code == -32021 and tried == "COMMIT":
            return "ABORT"
        return (yield from super().after_cas(tried, reply))


class RetiredReadIsAbort(Reporting):
    def read(self) -> Generator:
        result = (yield "log.read", self.about).result
        if result.get("value") == "RETIRED":
            return "ABORT"
        return self.value_of(result) or (yield from super().read())


class AbortIntentIsDecision(Reporting):
    def cas(self, value: str) -> Generator:
        if value == "ABORT":
            self.store.put(self.r["number"], {**self.durable(), "decision": "ABORT"})
        return (yield from super().cas(value))


class EmptyAfterErrorIsAbort(Reporting):
    def after_cas(self, tried: str, reply: Reply) -> Generator:
        value = yield from super().after_cas(tried, reply)
        return "ABORT" if value == "EMPTY" and tried == "COMMIT" else value


class RecoveryAbortsKnownVotesOnly(KeepsVotes):
    def to_abort(self) -> list[dict]:
        return [c for c in super().to_abort() if c["childId"] in self.r["votes"] or c["childId"] in self.asked]


class HoldCountsAsReleased(Insistent):
    released = (*Reporting.released, "HOLD")


class AbortedNotResumed(PresumedAbort):
    def resume(self) -> None:
        if self.state() != "ABORTED":
            super().resume()


class OptionalNotResumed(Ticking):
    def resume(self) -> None:
        if self.state() != "EFFECTUATED":
            super().resume()


class CommitRetriesRunOut(Insistent):
    def final_answer(self, child: dict) -> Generator:
        for failures in range(1, 21):
            result = yield from self.ask("sink.commit", child)
            if result.get("decision") in self.tells:
                return result
            yield from self.rest(failures)
        yield []  # parked in a dead-letter list that nobody reads


class NeverPreparedIsFinal(Reporting):
    tells = (*Reporting.tells, "NEVER_PREPARED")


class CommitReceiptDigestUnchecked(Reporting):
    def expected(self, method: str, child: dict) -> dict:
        names = super().expected(method, child)
        return {k: v for k, v in names.items() if method != "sink.commit" or k != "compositeDigest"}


class LastChildrenStopAtRefusal(InTurn):
    def commit_last(self) -> Generator:
        for child in self.required:
            if self.r["never"] and not self.answered(child):
                self.r["never"].append(child["childId"])
                self.save()
            yield from self.commit_child(child)


class RecoveryTellsAllAtOnce(Reporting):
    def commit_all(self) -> Generator:
        if self.restarted:
            yield from self.each([self.commit_child(c) for c in self.required])
        yield from super().commit_all()


class NewAttemptAfterError(Insistent):
    def attempt(self, child: dict, number: int) -> Generator:
        result = yield from self.send_inverse(child, (yield from self.issue(child, number)))
        return result if result.get("decision") else (yield from super().attempt(child, min(number + 1, 5)))


class AttemptCountedOnDisk(Insistent):
    def attempt(self, child: dict, number: int) -> Generator:
        counts = self.r.setdefault("attempts", {})
        counts[child["childId"]] = min(counts.get(child["childId"], 0) + 1, 5)
        self.save()
        return (yield from super().attempt(child, counts[child["childId"]]))


class ContainedBeforeAllAnswered(Insistent):
    def state_of_split(self) -> str:
        return "CONTAINED" if all(n in self.r["undone"] for n in self.r["posted"]) else super().state_of_split()


class SuccessClearsUnknown(InTurn):
    def state_of_split(self) -> str:
        r = self.r
        outcomes = [c["childId"] in r["undone"] for c in self.required if c["childId"] in (*r["undone"], *r["refused"])]
        if outcomes and outcomes[-1]:
            return "CONTAINED" if len(outcomes) == len(r["posted"]) else "COMPENSATING"
        return super().state_of_split()


class InverseReceiptsNotKept(Reporting):
    def durable(self) -> dict:
        return {**super().durable(), "undone": dict.fromkeys(self.r["undone"])}


class AnswersWhileFindingOut(Forgetful):
    def receipt(self) -> dict | None:
        return Reporting.receipt(self) if self.split() else super().receipt()


class KeyedByIdAlone(Reporting):
    @classmethod
    def identity(cls, about: dict) -> tuple:
        return (about["compositeId"],)


class AbortedRunsAgain(Reporting):
    def given_again(self) -> None:
        if self.r["finished"] and self.r["decision"] == "ABORT":
            self.r.update(progress())
            self.give_up = False
            self.save()
            self.loop.spawn(self.run())


class OneCommitPerSink(Reporting):
    lanes: dict[str, list] = {}

    def final_answer(self, child: dict) -> Generator:
        while child["sinkId"] in self.lanes:
            yield self.lanes[child["sinkId"]]
        self.lanes[child["sinkId"]] = []
        result = yield from super().final_answer(child)
        self.loop.wake(self.lanes.pop(child["sinkId"]))
        return result


class UncappedBackoff(Insistent):
    def pause(self, failures: int) -> int:
        return 125 << failures


class RecoveryClaimNeverExpires(Reporting):
    def resume(self) -> None:
        if not self.r.get("claimed"):
            self.r["claimed"] = True
            self.save()
            super().resume()


class SortsWithoutCase(Reporting):
    @classmethod
    def sort_key(cls, child: dict) -> object:
        return child["childId"].lower()


FAULTS: dict[str, type[Reporting]] = {
    "check-cached": CheckCached,
    "recovery-skips-check": RecoverySkipsCheck,
    "pause-after-check": PauseAfterCheck,
    "deadline-inclusive": DeadlineInclusive,
    "restart-grants-grace": RestartGrantsGrace,
    "blind-refusal-is-the-opposite": BlindRefusalIsTheOpposite,
    "retired-read-is-abort": RetiredReadIsAbort,
    "abort-intent-is-decision": AbortIntentIsDecision,
    "empty-after-error-is-abort": EmptyAfterErrorIsAbort,
    "recovery-aborts-known-votes-only": RecoveryAbortsKnownVotesOnly,
    "hold-counts-as-released": HoldCountsAsReleased,
    "aborted-not-resumed": AbortedNotResumed,
    "optional-not-resumed": OptionalNotResumed,
    "commit-retries-run-out": CommitRetriesRunOut,
    "never-prepared-is-final": NeverPreparedIsFinal,
    "commit-receipt-digest-unchecked": CommitReceiptDigestUnchecked,
    "last-children-stop-at-refusal": LastChildrenStopAtRefusal,
    "recovery-tells-all-at-once": RecoveryTellsAllAtOnce,
    "new-attempt-after-error": NewAttemptAfterError,
    "attempt-counted-on-disk": AttemptCountedOnDisk,
    "contained-before-all-answered": ContainedBeforeAllAnswered,
    "success-clears-unknown": SuccessClearsUnknown,
    "inverse-receipts-not-kept": InverseReceiptsNotKept,
    "answers-while-finding-out": AnswersWhileFindingOut,
    "keyed-by-id-alone": KeyedByIdAlone,
    "aborted-runs-again": AbortedRunsAgain,
    "one-commit-per-sink": OneCommitPerSink,
    "uncapped-backoff": UncappedBackoff,
    "recovery-claim-never-expires": RecoveryClaimNeverExpires,
    "sorts-without-case": SortsWithoutCase,
}
