"""The right designs."""
import os
from base import Base
from runtime import Files, Snapshot, Sqlite, loop


class JournalParallel(Base):
    """An append-only file, steps side by side, exponential pauses, and POSTs repeated before any GET."""


class SnapshotSerial(Base):
    """A snapshot, one step at a time, constant pauses, no input passed on, and all that is allowed left to the person."""
    Store, parallel, undo_the_rest, pass_input = Snapshot, False, False, False

    def pause(self, s, n):
        return s.backoff


class SqliteOwner(Base):
    """SQLite, with the capabilities journal and decisions, and a GET before a POST is repeated."""
    Store, journal, decisions, ask_first = Sqlite, True, True, True


class Persistent(Base):
    """A file a saga; asks up to the deadline, tries under a new key after a final 404, and undoes again after a bounce."""
    Store, patient, new_keys, redo_bounce, ask_first = Files, True, True, True, True


class RealClock(Base):
    """The real clock, with saga.result held open, short pauses, and a journal."""
    virtual, journal, margin = False, True, 75

    def pause(self, s, n):
        return s.backoff * 0.7 + 2

    def poll_pause(self, s, n):
        return min(20 * n, 400)


class Hasty(Base):
    """The shortest pauses that are allowed, one step at a time from the end of the list, a journal, and a second undo after a bounce."""
    Store, parallel, journal, redo_bounce = Files, False, True, True

    def pause(self, s, n):
        return (s.backoff + 1) // 2

    def in_order(self):
        return reversed(self.steps.values())


class RandomKeys(Base):
    """Keys from a random number kept with the saga, uneven pauses, decisions, and the rest left to the person."""
    Store, decisions, undo_the_rest, new_keys = Snapshot, True, False, True

    def __init__(self, record):
        record.setdefault('nonce', os.urandom(12).hex())
        super().__init__(record)

    def key(self, s, kind):
        return '%s:%d:%s:%d' % (self.r['nonce'], list(self.docs).index(s.name), kind, s.r[kind]['gen'])

    def pause(self, s, n):
        return s.backoff + s.backoff * (n * 37 % 10) // 10


class Waves(Base):
    """SQLite; works in waves that wait for each other, pauses longer with each try, and asks up to the deadline."""
    Store, patient, ask_first = Sqlite, True, True

    async def schedule(self, ready, work):
        taken = set()
        while wave := [s for s in self.steps.values() if s not in taken and ready(s)]:
            taken.update(wave)
            await loop.all([work(s) for s in wave])

    def pause(self, s, n):
        return s.backoff * min(n, 20)


RIGHT = [JournalParallel, SnapshotSerial, SqliteOwner, Persistent, RealClock, Hasty, RandomKeys, Waves]
