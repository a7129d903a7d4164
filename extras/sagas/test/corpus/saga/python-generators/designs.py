"""Right designs: they differ only in what the contract leaves free."""
from __future__ import annotations

import os

from engine import Base
from saga import digest
from stores import AppendLog, Snapshot, Table


class Parallel(Base):
    """Runs independent steps and inverses side by side, on an append-only log."""
    store_type = AppendLog
    width = undo_width = 64


class AskFirst(Base):
    """Asks for the status before any repeat, keeps its tries over restarts in SQLite, and has a journal."""
    store_type = Table
    ask_first = keep_tries = journal = True


class Rekey(Base):
    """Asks first, tries again under a new key after a final 404, and undoes a bounced step once more."""
    ask_first = rekey = redo_bounce = True


class Patient(Base):
    """Goes on asking up to the deadline, doubles its pauses up to the limit, and keeps one snapshot file."""
    store_type = Snapshot
    patience = float("inf")
    backwards = True

    def pause(self, name: str, tries: int) -> int:
        return min(self.backoff(name) << min(tries - 1, 20), self.longest_pause(name) // 2)


class Hasty(Base):
    """Pauses for just over half the backoff, runs two steps at a time, and leaves the rest to the person once an effect must stay."""
    width = 2
    leave_rest = True

    def pause(self, name: str, tries: int) -> int:
        return self.backoff(name) // 2 + 1

    def body(self, name: str, side: str) -> dict:
        return {} if side == "do" else super().body(name, side)


class Thorough(Base):
    """Undoes side by side all that it may, also below an unconfirmed inverse and after a bounce, and asks six times."""
    store_type = AppendLog
    undo_width = 64
    undo_below_unconfirmed = redo_bounce = keep_tries = True
    patience = 6


class RandomKeys(Base):
    """Derives keys from a stored random value, adds jitter to its pauses, takes steps from the end of the list, and has a journal."""
    store_type = AppendLog
    backwards = journal = True

    @classmethod
    def create(cls, params: dict, number: int, now: int) -> dict:
        return {**super().create(params, number, now), "salt": os.urandom(16).hex()}

    def key(self, name: str, side: str) -> str:
        return digest(self.r["salt"], name, side, self.steps[name][side]["generation"])

    def pause(self, name: str, tries: int) -> int:
        share = int(digest(self.r["saga"], name, tries)[:2], 16)
        return self.backoff(name) * (192 + share) // 256 + 1


class FanOut(Base):
    """Does steps side by side and undoes them one by one, asks first, and lets pauses grow in equal steps."""
    store_type = Table
    width = 64
    ask_first = undo_below_unconfirmed = True
    patience = 4

    def pause(self, name: str, tries: int) -> int:
        return self.backoff(name) * min(tries, 10)


DESIGNS: dict[str, type[Base]] = {
    "base": Base, "parallel": Parallel, "ask-first": AskFirst, "rekey": Rekey, "patient": Patient,
    "hasty": Hasty, "thorough": Thorough, "random-keys": RandomKeys, "fan-out": FanOut,
}
