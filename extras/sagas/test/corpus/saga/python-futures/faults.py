"""The faulty orchestrators: each is the base with one mistake."""
import json
import os
from hashlib import sha256
from base import Base
from runtime import Snapshot, loop

FAULTY = []


def fault(events, *breaks):
    def register(cls):
        cls.events, cls.breaks = events, list(breaks)
        FAULTY.append(cls)
        return cls
    return register


@fault(2, 'SAGA-52', 'SAGA-09')
class BusySettles(Base):
    """The last answer decides, so a 503 after a lost reply makes the step count as not done."""
    def not_now(self, s, kind, was_unknown):
        super().not_now(s, kind, was_unknown and kind == 'undo')


@fault(2, 'SAGA-51', 'SAGA-09')
class KeyAgeAnew(Base):
    """The age of a key is counted from the restart, so after a long outage a forgotten key is used again."""
    def resume(self):
        for s in self.steps.values():
            if 'since' in s.do:
                s.do['since'] = loop.now
        super().resume()


@fault(3, 'SAGA-51', 'SAGA-33')
class KeyAgeSlides(Base):
    """The age of a key is counted from its latest POST instead of its first."""
    def stamp(self, s, kind):
        super().stamp(s, kind)
        s.r[kind]['since'] = loop.now


@fault(3, 'SAGA-33')
class InverseKeyForever(Base):
    """Keys of inverses are believed never to expire, so a late repeat of one that is not yet confirmed reverses twice."""
    def forgets_at(self, s, kind):
        return float('inf') if kind == 'undo' else super().forgets_at(s, kind)


@fault(2, 'SAGA-71', 'CONTRACT-START')
class RepeatMovesDeadline(Base):
    """A repeated start of a running saga updates its start time, and so its deadline."""
    def again(self, p):
        if not self.r['end']:
            self.r['started'] = loop.now
            self.save()


@fault(2, 'CONTRACT-START')
class RepeatRevivesEscalated(Base):
    """A repeated start puts an escalated saga back to work."""
    def again(self, p):
        if (self.r['end'] or {}).get('state') == 'escalated':
            self.reopen()


@fault(2, 'SAGA-71')
class DowntimeNotCounted(Base):
    """The time used so far is kept instead of the start, so the time of an outage does not count."""
    def save(self):
        self.r['used'] = loop.now - self.r['started']
        super().save()

    def resume(self):
        self.r['started'] = loop.now - self.r['used']
        super().resume()


@fault(2, 'SAGA-33')
class InverseKeyOfProcess(Base):
    """The key of an inverse has a random part that is not kept, so it differs after a crash."""
    salt = os.urandom(4).hex()

    def key(self, s, kind):
        return super().key(s, kind) + self.salt * (kind == 'undo')


@fault(3, 'SAGA-43')
class HaltNotKept(Base):
    """That an inverse was refused stops the others only in memory; after a crash another branch is undone."""
    def resume(self):
        self.r['halted'] = False
        super().resume()


@fault(3, 'SAGA-43')
class HaltOnlyOnRefusal(Base):
    """An inverse whose last try gets a 503 does not stop the inverses of another branch from beginning."""
    def halt(self, why):
        if why == 'refused':
            super().halt(why)


@fault(2, 'SAGA-41')
class UndoByDirectEdges(Base):
    """The order of undoing looks at direct edges only, so it is lost across a skipped or read-only step."""
    def above(self, s):
        return [t for t in self.steps.values() if s.name in t.doc.get('after', [])]


@fault(2, 'SAGA-34')
class IdOnlyFromPost(Base):
    """The id that a GET gives is dropped, so the inverse of a step that was settled that way has none."""
    def took_effect(self, s, a, by):
        if by == 'GET':
            a.body.pop('id', None)
        super().took_effect(s, a, by)


@fault(2, 'SAGA-52', 'SAGA-50')
class ThreeMissesFail(Base):
    """Three provisional 404s count as proof that the step has failed."""
    def stays_unknown(self, s):
        self.fail(s) if s.status == 'provisional' else super().stays_unknown(s)


@fault(2, 'SAGA-66', 'SAGA-67')
class AcceptedIsDoneOnReplay(Base):
    """Recovery takes an accepted inverse for a confirmed one."""
    def resume(self):
        for s in self.steps.values():
            if s.undo['state'] == 'accepted':
                s.do['state'] = 'gone'
        super().resume()


@fault(3, 'SAGA-68')
class EndWrittenOnce(Base):
    """A saga that has ended is never written again, so a crash after a bounce brings compensated back."""
    sealed = False

    def save(self):
        if not self.sealed:
            super().save()
        self.sealed = bool(self.r['end'])


@fault(3, 'SAGA-68', 'SAGA-33')
class BounceKeyNotKept(Base):
    """The generation of an inverse's key is not kept, so after a bounce and a crash the old key is used again."""
    redo_bounce = True

    def resume(self):
        for s in self.steps.values():
            s.undo['gen'] = 0
        super().resume()


@fault(2, 'SAGA-14', 'SAGA-82')
class RecoverySkipsHolds(Base):
    """Recovery closes a saga whose steps are all done as a success, without asking whether a tentative one has expired."""
    def resume(self):
        if all(s.do['state'] == 'done' for s in self.steps.values()) and not self.r.get('abort'):
            return self.finish('success')
        super().resume()


@fault(3, 'SAGA-35')
class InverseDeadlineOnce(Base):
    """The deadline of an inverse is checked for its first try only."""
    async def in_time(self, s):
        return s.undo['state'] != 'new' or await super().in_time(s)


@fault(1, 'SAGA-53')
class RetryAfterNotForGet(Base):
    """Retry-After is honoured for POSTs but not for GETs."""
    def hold_off(self, s, kind, pause, a):
        if kind != 'get':
            super().hold_off(s, kind, pause, a)


@fault(2, 'SAGA-57')
class DeadlineListsOnlyDone(Base):
    """At the deadline, open names the steps known to be done, and leaves out those that are unknown."""
    patient = True

    def left(self):
        late = loop.now >= self.deadline()
        return [n for n in super().left() if not late or self.steps[n].do['state'] == 'done']


@fault(1, 'SAGA-31')
class KeyByOperation(Base):
    """Keys are made of saga and operation, so two steps with one operation at one service share a key."""
    def key(self, s, kind):
        parts = [self.r['saga'], s.doc['forward']['operation'], kind, s.r[kind]['gen']]
        return sha256(json.dumps(parts).encode()).hexdigest()


@fault(2, 'SAGA-26', 'CONTRACT-END')
class DocumentByName(Base):
    """Documents are stored by name, so after a crash every saga runs under the latest document of its name."""
    @classmethod
    def recover(cls, records):
        latest = {r['workflow']['workflow']: r['workflow'] for r in records}
        super().recover([{**r, 'workflow': latest[r['workflow']['workflow']]} for r in records])


@fault(2, 'SAGA-09', 'SAGA-51')
class RecoveryResetsIntent(Base):
    """Recovery resets a cut-off step to pending on disk before it has asked, so a second crash leads to a blind POST."""
    def resume(self):
        copy = json.loads(json.dumps(self.r))
        for record in copy['steps'].values():
            if record['do']['state'] == 'unknown':
                record['do']['state'] = 'idle'
        self.store.put(copy['saga'], copy)
        super().resume()


@fault(2, 'SAGA-52', 'SAGA-66')
class SiblingCancelled(Base):
    """When a step fails, a parallel one whose outcome is unknown is cancelled and taken for not done."""
    def abandoned(self, s):
        if self.r.get('abort') and s.do['state'] == 'unknown':
            self.mark(s, 'do', 'idle')
        return super().abandoned(s)


@fault(2, 'SAGA-53', 'CONTRACT-END')
class SharedTries(Base):
    """A step and its inverse share one budget of tries, so a step that needed all of them is never undone."""
    def used_up(self, s, kind):
        return sum(s.tries.values()) >= s.attempts + (kind == 'undo' and s.attempts == 1)


@fault(3, 'SAGA-10', 'SAGA-59')
class DecisionDeadlineNotKept(Base):
    """The new deadline after a decision is only in memory, so a crash later than the first deadline hands the saga back at once."""
    Store, decisions = Snapshot, True

    def save(self):
        self.r.setdefault('created', self.r['started'])
        self.store.put(self.r['saga'], {**self.r, 'started': self.r['created']})
