"""Faulty programs. Each docstring is: events | rules | what."""
import json

from base import DECIDED, LIVE, OPEN, Sink
from support import Failure, Journal

DAY = 86400000


class CompactionDropsDebts(Sink):
    """3 | CEF-TIM-03 | Compaction at start writes released handles without the release still owed, so a second crash before it succeeds leaves the reservation for ever."""

    def recover(self):
        self.store.compact((k, {**v, 'owed': []} if k[0] == 'handle' and v['state'] == 'RELEASED' else v)
                           for k, v in self.store.rows.items())
        super().recover()


class RestartForgetsAttempt(Sink):
    """3 | CONTRACT-KEYS CEF-DIG-23 | After a restart a post of unknown result is repeated without a look-up, which pays twice once the provider was away for over a day."""

    def resume(self, r):
        r['blind'] = r['tried']
        super().resume(r)

    def look_up(self, r):
        return {'found': False} if r.get('blind') else super().look_up(r)


class FailedLookupIsNotFound(Sink):
    """3 | CONTRACT-KEYS CEF-DIG-23 | A look-up that fails counts as not found, so a lost post, a day and a failed look-up pay twice."""

    def look_up(self, r):
        try:
            return super().look_up(r)
        except Failure:
            return {'found': False}


class LeavingHoldRestartsTtl(Sink):
    """2 | CEF-BND-01 | When an early HOLD ends with an EMPTY log, the promise gets a whole new TTL."""

    def apply(self, r, value):
        if value == 'EMPTY' and r['state'] == 'HOLD':
            r['deadline'] = self.now() + r['ttl']
        super().apply(r, value)


class RegisterPinnedInMemory(Sink):
    """2 | CEF-TIM-07 | The register id is pinned only in memory, so after a crash a replaced log is believed."""
    pins = {}

    def same_register(self, r, register):
        return self.pins.setdefault((r['compositeId'], r['compositeDigest']), register) == register


class OneSlotForDebts(Sink):
    """3 | CEF-PRE-05 | A handle has one slot for an owed release, so a second failed prepare overwrites the first reservation that could not be released."""

    def give_up(self, r, **changes):
        self.save(r, owed=[r['reservation']], reservation=None, **changes)


class ReservationNamedAfterHandle(Sink):
    """3 | CEF-PRE-10 | All reservations of a handle share an id, so the delayed release of a failed prepare ends the reservation of the repeated one."""

    def reservation_id(self, r):
        return 'r-' + r['handleId']


class CheckpointOmitsRevocations(Sink):
    """2 | CEF-PRE-11 | The checkpoint of a clean shutdown leaves out revocations, so a revoked handle prepares after the restart."""

    def on_shutdown(self, p):
        self.store.compact(row for row in self.store.rows.items() if row[0][0] != 'revoked')
        return {}


class RecoveryJoinsStagedAct(Sink):
    """2 | CEF-DIG-11 CEF-PRE-01 | Recovery takes the act of a promise from the staging table, so an act staged after PREPARED is posted after a crash."""

    def resume(self, r):
        if r['state'] in LIVE:
            r['act'] = self.staged(r)
        super().resume(r)


class ColonJoinedChild(Sink):
    """2 | CEF-PRE-19 | A child is keyed by compositeId, a colon and childId, so two children whose ids hold colons become one."""

    def child(self, p):
        return (p['compositeId'] + ':' + p['childId'],)


class KeyCutToColumn(Sink):
    """2 | CEF-PRE-19 CEF-TIM-02 | The idempotency key is cut to 64 characters, so of two long handle ids with one beginning only one is paid."""

    def post_key(self, r):
        return super().post_key(r)[:64]


class FifteenDigits(Sink):
    """2 | CEF-DIG-11 | The journal reads numbers with 15 significant digits, so a very large or precise amount is posted changed after a crash."""

    class Store(Journal):
        def decode(self, line):
            rounded = lambda text: float('%.15g' % float(text))
            return json.loads(line, parse_float=rounded, parse_int=lambda text: int(rounded(text)))


class JournalReadAsLatin1(Sink):
    """2 | CEF-PRE-08 CEF-DIG-11 | The journal is written as UTF-8 and read as Latin-1, so a crash garbles ids and acts that are not ASCII."""

    class Store(Journal):
        def encode(self, key, value):
            return json.dumps([key, value], ensure_ascii=False).encode('utf-8', 'backslashreplace')

        def decode(self, line):
            return json.loads(line.decode('latin-1'))


class RecoversFirstPage(Sink):
    """2 | CEF-BND-01 CEF-TIM-01 | Recovery reads only the first page of 20 unfinished records, so further promises have no timer after a crash."""

    def recover(self):
        unfinished = [r for r in self.records() if r['state'] in LIVE or r['owed'] or r['state'] == 'NEW' and r['reservation']]
        for r in unfinished[:20] + [r for r in self.records() if r['state'] == 'CANNOT_POST']:
            self.resume(r)


class EndCancelsSiblingTimers(Sink):
    """2 | CEF-TIM-01 CEF-TIM-02 | When one child ends, all timers of its composite are canceled, so a sibling whose own message is lost never learns the decision."""

    def save(self, r, **changes):
        super().save(r, **changes)
        if changes.get('state') in ('EFFECTUATED', 'RELEASED'):
            for other in self.records():
                if other['compositeId'] == r['compositeId'] and other['state'] in OPEN:
                    self.wake.pop(other['handleId'], None)


class DecisionCachedWithoutDigest(Sink):
    """2 | CEF-DIG-16 CEF-THM-I1 | Decisions are cached by compositeId alone, so a promise under another digest follows the wrong decision."""
    cache = {}

    def consult(self, r, write=False):
        if r['compositeId'] in self.cache:
            return self.apply(r, self.cache[r['compositeId']])
        super().consult(r, write)

    def apply(self, r, value):
        if value in DECIDED:
            self.cache[r['compositeId']] = value
        super().apply(r, value)


class AlertsDeduplicated(Sink):
    """2 | CEF-THM-A4 CEF-HLD-07 | Each child alerts once in its life, so CANNOT_POST or a second HOLD after an earlier HOLD reaches no operator."""

    def alert(self, r):
        if not r.get('alerted'):
            super().alert(r)
            self.save(r, alerted=True)


class CommitRevivesRefusal(Sink):
    """2 | CEF-DIG-23 CEF-THM-A4 | A repeated commit takes CANNOT_POST for unfinished and posts again."""

    def hear(self, r, write):
        if r['state'] == 'CANNOT_POST':
            self.save(r, state='POSTING')
        super().hear(r, write)


class CommitKnownOnlyInMemory(Sink):
    """3 | CEF-HLD-01 CEF-TIM-02 | Recovery takes POSTING back to a promise that must ask the log, so with the log away an owed post is never made."""

    def resume(self, r):
        if r['state'] == 'POSTING':
            r.update(state='PREPARED', deadline=self.now())
        super().resume(r)


class SweepsOldRecords(Sink):
    """2 | CONTRACT-STATES CONTRACT-REPORTS CEF-DIG-23 | A start sweeps paid records whose deadline is over a day old, after which the child is said never to have been prepared."""

    def recover(self):
        for r in self.records():
            if r['state'] == 'EFFECTUATED' and not r['owed'] and self.now() > r['deadline'] + DAY:
                del self.store.rows['handle', r['handleId']]
        super().recover()


class LostCasCountsAsWon(Sink):
    """2 | CEF-THM-I2 CEF-TIM-07 | A write of ABORT whose reply is lost counts as won, also when COMMIT got there first."""

    def write_failed(self, r, failure):
        return 'ABORT' if failure.code == -32020 else super().write_failed(r, failure)


class RetiredCasIsAbort(Sink):
    """2 | CEF-TIM-06 CEF-THM-I2 | The value of a refused write is compared with COMMIT only, so a retired COMMIT releases."""

    def written(self, answer):
        return 'COMMIT' if answer['value'] == 'COMMIT' else self.value_of(answer) and 'ABORT'


class BackoffWithoutCeiling(Sink):
    """1 | CEF-TIM-02 CEF-TIM-03 | The pause between attempts doubles without limit, so after a long outage what is owed takes far more than an hour."""

    def pause(self, r):
        return 1000 << min(self.tries.get(r['handleId'], 0), 40)


class RecoveryReleasesOnce(Sink):
    """3 | CEF-PRE-05 | Recovery keeps the release for a cut-off prepare only in memory, so if it fails and a second crash follows, the reservation stays for ever."""

    def resume(self, r):
        if r['state'] == 'NEW' and r['reservation']:
            orphan = r['reservation']
            self.save(r, reservation=None)
            r['owed'] = r['owed'] + [orphan]
        super().resume(r)


class OverdueAtStartIsReleased(Sink):
    """2 | CEF-TIM-09 CEF-THM-I2 | A PREPARED promise that is past its deadline at start, as after a crash while its timer asks the log, is released unasked."""

    def resume(self, r):
        if r['state'] == 'PREPARED' and r['deadline'] <= self.now():
            self.give_up(r, state='RELEASED')
        super().resume(r)


class RefusedReleaseIsDone(Sink):
    """1 | CEF-TIM-03 CEF-PRE-05 | Any result of world.release counts as confirmation, also accepted false."""

    def release(self, r, reservation):
        super().release(r, reservation)
        return {'accepted': True}
