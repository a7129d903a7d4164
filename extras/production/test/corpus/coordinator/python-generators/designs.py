"""Right designs: they differ only in what the contract leaves free."""
from __future__ import annotations

from composite import FINAL, progress
from server import Reporting
from stores import AppendLog, Snapshot, Table

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Generator


class InTurn(Reporting):
    """Asks, commits and compensates one child after another, passes hints, and says ABORTED only after the releases."""
    store_type = Snapshot
    in_turn = hints = aborted_after_release = True


class PresumedAbort(Reporting):
    """Tries ABORT after any error and after every restart, repeats a CAS instead of reading, and aborts every child that can prepare."""
    store_type = AppendLog
    abort_on_error = abort_on_restart = True
    read_after_error = False

    def to_abort(self) -> list[dict]:
        return self.voters


class KeepsVotes(Reporting):
    """Keeps votes in SQLite and commits with them after a restart, repeats a CAS instead of reading, and reports the interim states."""
    store_type = Table
    keep_votes = interim_states = True
    read_after_error = False


class Insistent(Reporting):
    """Compensates as soon as it knows of a split, tries up to five attempts, and doubles its pauses up to a minute."""
    store_type = AppendLog
    early_compensation = True
    attempts = 5

    def pause(self, failures: int) -> int:
        return min(125 << min(failures, 10), 60000)


class Forgetful(Reporting):
    """Keeps no progress of a composite that has its final state, and answers with an error while it finds that out again."""
    attempts = 2

    def durable(self) -> dict:
        if self.r.get("sealed") or self.state() in FINAL:
            return {**self.r, **progress(), "sealed": True}
        return super().durable()

    def receipt(self) -> dict | None:
        return None if self.r.get("sealed") and self.state() not in FINAL else super().receipt()


class Ticking(Reporting):
    """Moves from phase to phase, and retries, on a tick of half a second, and reports the interim states."""
    store_type = Snapshot
    interim_states = True

    def pause(self, failures: int) -> int:
        return 500 - self.loop.now % 500

    def stage(self) -> Generator:
        yield from self.rest(0)


class Plain(Reporting):
    """Claims neither mitigation nor compensation, tries ABORT after a restart, and pauses for half a minute."""
    mitigation = compensation = False
    abort_on_restart = True

    def pause(self, failures: int) -> int:
        return 30000


class Impatient(Reporting):
    """Tries ABORT when a vote is missing for three seconds, asks children in reverse order, and runs mitigation without compensation."""
    store_type = Table
    vote_timeout = 3000
    compensation = False

    @classmethod
    def create(cls, given: dict, number: int) -> dict:
        return super().create({**given, "children": given["children"][::-1]}, number)


DESIGNS: dict[str, type[Reporting]] = {
    "base": Reporting, "in-turn": InTurn, "presumed-abort": PresumedAbort, "keeps-votes": KeepsVotes,
    "insistent": Insistent, "forgetful": Forgetful, "ticking": Ticking, "plain": Plain, "impatient": Impatient,
}
