"""The faulty coordinators: each is the base with one mistake."""
import json
from base import Base, ENDS
from runtime import Files, Future, Journal, Snapshot, loop

FAULTY = []


def fault(events, *breaks):
    def register(cls):
        cls.events, cls.breaks = events, list(breaks)
        FAULTY.append(cls)
        return cls
    return register


@fault(2, 'CEF-DIG-16', 'CEF-COO-18')
class FileById(Base):
    """Files are named after the id alone, so of two composites with one id only one outlives a crash."""
    Store = Files

    def save(self):
        self.store.put(json.dumps(self.spec['compositeId']), self.r)


@fault(2, 'CEF-COO-18', 'CONTRACT-CALLS')
class Latin1Replay(Base):
    """The journal is written as UTF-8 and read as Latin-1, so an id that is not ASCII is another one after a crash."""
    class Store(Journal):
        def encode(self, key, record):
            return json.dumps([key, record], ensure_ascii=False).encode('utf-8', 'backslashreplace')

        def decode(self, line):
            return json.loads(line.decode('latin-1'))


@fault(2, 'CEF-COO-18', 'CEF-COO-22')
class SnapshotStartsEmpty(Base):
    """The snapshot's cache is not filled at a start, so the first write drops the other composites and a second crash loses them."""
    class Store(Snapshot):
        def load(self):
            records = super().load()
            self.rows = {}
            return records


@fault(2, 'CEF-COO-18', 'CEF-COO-22')
class ReplayConsumesJournal(Base):
    """Recovery empties the journal once it has read it, so a second crash before the next write loses the composite."""
    class Store(Journal):
        def load(self):
            records = super().load()
            self.file.truncate(0)
            return records


@fault(2, 'CEF-COO-04')
class DeadlineAnew(Base):
    """After a restart the votes get the whole original time again."""
    def __init__(self, record, restarted):
        super().__init__(record, restarted)
        self.due = self.spec['deadlineAt'] + loop.now - record['accepted']

    def deadline(self):
        return self.due


@fault(2, 'CEF-COO-06')
class KeptVotesSkipCheck(Base):
    """A passed check of the handle is kept on disk with the votes, and trusted for the first CAS after a crash."""
    keep_votes = True

    async def current(self):
        first, self.checked = not hasattr(self, 'checked'), True
        if first and self.restarted and self.r.get('checked'):
            return True
        self.r['checked'] = await super().current()
        self.save()
        return self.r['checked']


@fault(2, 'CEF-COO-03', 'CEF-COO-08')
class IntentIsDecision(Base):
    """The wish to abort is written ahead of the CAS, and recovery takes it for the decision."""
    async def cas(self, want):
        if want == 'ABORT':
            self.store.put(self.key(self.spec), {**self.r, 'decision': want})
        return await super().cas(want)


@fault(2, 'CEF-COO-08', 'CEF-COO-15')
class RefusedMeansCommit(Base):
    """A refused ABORT is taken to mean COMMIT, though it may be a repeat of its own write."""
    read_after_error = False

    async def cas(self, want):
        a = await super().cas(want)
        return {'value': 'COMMIT'} if want == 'ABORT' and a.get('outcome') == 'refused' else a


@fault(2, 'CEF-COO-15', 'CEF-COO-11')
class RetiredReadIsAbort(Base):
    """A read, made after a crash or a failed CAS, presumes ABORT for a retired record."""
    async def read(self):
        a = await loop.call('log.read', self.about)
        return 'ABORT' if a.get('value') == 'RETIRED' else self.value(a)


@fault(2, 'CEF-COO-03', 'CEF-COO-15')
class EmptyAfterDeadline(Base):
    """If a CAS failed and the log reads EMPTY after the deadline, it concludes ABORT without writing it."""
    async def cas(self, want):
        self.tried = True
        return await super().cas(want)

    async def read(self):
        a = await loop.call('log.read', self.about)
        if a.get('value') == 'EMPTY' and hasattr(self, 'tried') and loop.now >= self.deadline():
            return 'ABORT'
        return self.value(a)


@fault(2, 'CEF-COO-05')
class VoteCounter(Base):
    """Votes are a counter on disk, so a child that is asked again after a crash counts twice."""
    def promised(self, c):
        self.r['count'] = self.r.get('count', 0) + 1
        self.save()

    def all_voted(self):
        return self.r.get('count', 0) >= len(self.voters)


@fault(2, 'CEF-COO-16')
class AskedInMemory(Base):
    """Aborts go to the children asked by this process and those with a kept vote, which misses one whose vote a crash cut off."""
    keep_votes, on_restart = True, 'abort'

    def to_release(self):
        return [c for c in self.voters if not self.restarted or self.has('votes', c)]


@fault(1, 'CEF-COO-16')
class HoldIsReleased(Base):
    """HOLD in answer to an abort counts as released."""
    released = Base.released + ('HOLD',)


@fault(2, 'CEF-COO-10')
class RetryForOneDay(Base):
    """A commit that has failed for a day is dropped from the retry queue."""
    async def commit(self, c):
        self.since = getattr(self, 'since', loop.now)
        await super().commit(c)

    def pause(self, n):
        if n and loop.now - getattr(self, 'since', loop.now) > 86400000:
            return Future()
        return super().pause(n)


@fault(1, 'CEF-COO-21')
class CommitReceiptLoose(Base):
    """The receipt of a commit is compared by ids only, not by digests or handle."""
    def matches(self, method, c, receipt):
        if method != 'sink.commit':
            return super().matches(method, c, receipt)
        return (receipt.get('compositeId'), receipt.get('childId'), receipt.get('sinkId')) == (
            self.spec['compositeId'], c['childId'], c['sinkId'])


@fault(2, 'CEF-PRE-19')
class SharedBreaker(Base):
    """A circuit breaker for each sink opens after five errors in a row, and fails the calls of other composites too."""
    breakers = {}

    async def sink(self, method, c, **more):
        errors, until = self.breakers.get(c['sinkId'], (0, 0))
        if loop.now < until:
            return {'failed': -32010}
        a = await super().sink(method, c, **more)
        errors = self.breakers.get(c['sinkId'], (0, 0))[0] + 1 if 'failed' in a else 0
        self.breakers[c['sinkId']] = (errors, loop.now + 30000 if errors >= 5 else 0)
        return a


@fault(2, 'CEF-COO-10', 'CEF-COO-18')
class ResumeBySink(Base):
    """Recovery skips every sink that has posted, and with it a second child at that sink."""
    def __init__(self, record, restarted):
        super().__init__(record, restarted)
        self.skip = {c['sinkId'] for c in self.required if self.has('posted', c)}

    async def commit(self, c):
        if c['sinkId'] not in self.skip:
            await super().commit(c)


@fault(2, 'CEF-PRE-14')
class DirectStopsAtRefusal(Base):
    """The children that cannot prepare are told in turn, and the loop ends at the first refusal."""
    async def commit_direct(self):
        for c in self.direct:
            await self.commit(c)
            if self.has('refused', c):
                break


@fault(2, 'CEF-PRE-14')
class ResumeAtSecondPhase(Base):
    """Recovery goes on to the children that cannot prepare if the others have answered, whatever they said."""
    def __init__(self, record, restarted):
        super().__init__(record, restarted)
        self.first_phase_over = self.answered(self.voters)

    def may_go_on(self):
        return self.first_phase_over or super().may_go_on()


@fault(2, 'CEF-JOIN-03', 'CEF-COO-18')
class OptionalNotResumed(Base):
    """Recovery leaves EFFECTUATED composites alone, though an optional child may not have been told."""
    @classmethod
    def recover(cls, runs):
        super().recover([r for r in runs if r.state() != 'EFFECTUATED'])


@fault(2, 'CEF-CMP-06', 'CONTRACT-CALLS')
class AttemptAfterCrash(Base):
    """The attempt number is raised on disk before it is used, so a crash leads to a second C' without a rejection."""
    async def compensate(self, c, attempt):
        used = self.r.setdefault('used', {})
        used[c['childId']] = min(used.get(c['childId'], 0) + 1, 5)
        self.save()
        return await super().compensate(c, used[c['childId']])


@fault(2, 'CEF-CMP-06')
class UndoListFrozen(Base):
    """The children to compensate are listed when the split is first seen, so one that posts later stays posted."""
    def to_undo(self):
        if not hasattr(self, 'listed'):
            self.listed = super().to_undo()
        return self.listed


@fault(3, 'CEF-CMP-09')
class LastAnswerWins(Base):
    """A compensation that takes effect resets the state, and hides the rejection of another child's."""
    cleared = False

    def note(self, table, child, value=True):
        if table in ('undone', 'rejections'):
            self.cleared = table == 'undone'
        super().note(table, child, value)

    def state(self):
        state = super().state()
        return 'COMPENSATING' if state == 'UNKNOWN' and self.cleared else state


@fault(3, 'CEF-CMP-10')
class AlertLostInCrash(Base):
    """The rejection is recorded before the alert goes out, and a crash between the two leaves the operator untold."""
    def alert(self):
        async def later():
            await loop.sleep(1000)
            Base.alert(self)
        loop.spawn(later())

    def alert_again(self):
        pass


@fault(2, 'CEF-CMP-02', 'CEF-DIG-16')
class IssueCacheById(Base):
    """C' is cached by composite id, child and attempt, so a second composite with that id uses the first one's."""
    cache = {}

    async def issue(self, c, attempt):
        key = (self.spec['compositeId'], c['childId'], attempt)
        if key not in self.cache:
            self.cache[key] = await super().issue(c, attempt)
        return self.cache[key]


@fault(2, 'CEF-COO-22')
class RepeatAfterPruning(Base):
    """Finished composites are pruned at a start, so a repeat after a crash begins anew and says NON_EFFECTIVE."""
    @classmethod
    def recover(cls, runs):
        for run in runs:
            if run.state() in ENDS and run.r.get('over'):
                del cls.runs[cls.key(run.spec)]
            else:
                loop.spawn(run.run())

    async def run(self):
        await super().run()
        for f in list(self.undoing.values()):
            await f
        self.r['over'] = True
        self.save()


@fault(2, 'CEF-CMP-08')
class CompensationReceiptsNotKept(Base):
    """Only the fact of a compensation is kept on disk, so CONTAINED lacks its receipt after a crash."""
    def save(self):
        self.store.put(self.key(self.spec), {**self.r, 'undone': dict.fromkeys(self.r['undone'])})


@fault(1, 'CEF-COO-21')
class CaseBlindOrder(Base):
    """Children are sorted without regard to case for the digest, so a good composite is refused."""
    @staticmethod
    def order(child):
        return child['childId'].lower()


@fault(1, 'CEF-COO-10', 'CEF-COO-02')
class NeverPreparedIsFinal(Base):
    """NEVER_PREPARED in answer to a commit counts as never posting."""
    never = Base.never + ('NEVER_PREPARED',)


@fault(1, 'CEF-SEC-12', 'CONTRACT-RECEIPT')
class ActInDiagnostics(Base):
    """The receipt of an aborted composite explains itself with the act that was rejected."""
    culprit = None

    def rejected(self, c, a):
        super().rejected(c, a)
        self.culprit = self.acts.get(c['childId'])

    def receipt(self):
        out = super().receipt()
        if out['state'] == 'ABORTED' and self.culprit:
            out['message'] = 'rejected: ' + json.dumps(self.culprit, ensure_ascii=False)
        return out
