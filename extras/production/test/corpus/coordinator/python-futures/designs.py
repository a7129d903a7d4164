"""The right designs."""
from base import Base, ENDS
from runtime import Files, Refusal, Snapshot, Sqlite, loop


class JournalParallel(Base):
    """A journal, all children at once, exponential pauses, and compensation as soon as a split is known."""


class SnapshotSerial(Base):
    """A snapshot, one child after another, ABORT at the first error or restart, and compensation at the end."""
    Store, parallel, retry_votes, on_restart, eager = Snapshot, False, False, 'abort', False

    def pause(self, n):
        return loop.sleep(1000)


class SqliteVotes(Base):
    """SQLite, votes kept over a crash, the intermediate states, hints, and five attempts at a compensation."""
    Store, keep_votes, verbose, hints, attempts = Sqlite, True, True, True, 5


class Minimal(Base):
    """No capability; keeps only the composite, and answers with an error while it finds the outcome out again."""
    Store, mitigation, compensation = Files, False, False

    def save(self):
        if not self.restarted and not self.r.get('decision'):
            self.store.put(self.key(self.spec), {'spec': self.spec})

    def receipt(self):
        if self.restarted and self.state() not in ENDS + ('COMPENSATING',):
            raise Refusal(-32010, 'finding it out again')
        return super().receipt()


class Ticking(Base):
    """Moves from stage to stage and retries on a tick of half a second, and repeats a CAS instead of reading."""
    Store, read_after_error, attempts = Files, False, 2

    def pause(self, n):
        return loop.at((loop.now // 500 + 1) * 500)

    async def stage(self):
        if not self.restarted:
            await self.pause(0)


class Slow(Base):
    """Mitigation only, a full minute between tries, optional children told once, and ABORTED only after the release."""
    compensation, on_restart, retry_votes = False, 'abort', False

    def pause(self, n):
        return loop.sleep(60000)

    async def tell(self, c):
        if not self.has('told', c):
            await self.sink('sink.commit', c)
            self.note('told', c)

    def state(self):
        state = super().state()
        return 'NON_EFFECTIVE' if state == 'ABORTED' and not self.every('freed', self.voters) else state


class Impatient(Base):
    """Compensation only; gives votes 15 seconds, tries a compensation three times, and alerts by request."""
    Store, mitigation, attempts, eager = Sqlite, False, 3, False

    async def collect(self):
        async def give_up():
            await loop.sleep(15000)
            if hasattr(self, 'verdict'):
                self.verdict.set('ABORT')
        loop.spawn(give_up())
        return await super().collect()

    def alert(self):
        loop.call('alert', {**self.about, 'reasonCode': 'EF-047', 'message': 'a compensation was rejected'})


class Mixed(Base):
    """Votes one by one in reverse order and kept, commits all at once, uneven pauses, and no abort for a child that rejected."""
    Store, keep_votes, read_after_error = Snapshot, True, False

    async def each(self, work, children):
        if work == self.vote:
            for c in reversed(children):
                await work(c)
        else:
            await super().each(work, children)

    def pause(self, n):
        return loop.sleep(1 if n == 0 else 100 + n * 7919 % 9000)

    def rejected(self, c, a):
        super().rejected(c, a)
        self.note('freed', c)


RIGHT = [JournalParallel, SnapshotSerial, SqliteVotes, Minimal, Ticking, Slow, Impatient, Mixed]
