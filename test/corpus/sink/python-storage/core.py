"""The part of a sink that keeps records and time."""
import os
import threading

from support import TURN, Failure, Journal, spawn

SINK_ID = 'blind-sink'
OPEN = ('PREPARED', 'HOLD')
LIVE = OPEN + ('POSTING',)
TAKEN = LIVE + ('EFFECTUATED', 'CANNOT_POST')
DECIDED = ('COMMIT', 'ABORT')
NAMES = ('compositeId', 'compositeDigest', 'childId')
BOUND = NAMES + ('handleId', 'actDigest')


def pick(source, *names):
    return {name: source.get(name) for name in names}


def rejected(code):
    return {'decision': 'REJECTED', 'reasonCode': code}


def require(params, **types):
    if not all(isinstance(params.get(name), kind) for name, kind in types.items()):
        raise Failure(-32602, 'MALFORMED')


class Turnstile:
    """A lock that serves in order of arrival and gives up TURN while it waits."""

    def __init__(self):
        self.changed, self.issued, self.serving = threading.Condition(TURN), 0, 0

    def __enter__(self):
        ticket, self.issued = self.issued, self.issued + 1
        self.changed.wait_for(lambda: self.serving == ticket)

    def __exit__(self, *_):
        self.serving += 1
        self.changed.notify_all()


class Core:
    Store = Journal
    extra = {}
    retry_ms = 1000
    receipts = True
    abort_writes = False

    def __init__(self, wire):
        self.wire, self.call = wire, wire.call
        self.locks, self.wake, self.tries = {}, {}, {}
        self.jobs, self.idle, self.down = 0, threading.Condition(TURN), False

    # Start and time

    def on_initialize(self, p):
        self.time, self.keys = p.get('now') or 0, p.get('keys') or []
        self.store = self.Store(p.get('dataDir') or os.environ['FINALITY_DATA_DIR'])
        self.recover()
        self.fire()
        return {
            'protocolVersion': '0.2' if '0.2' in (p.get('protocolVersions') or []) else '0.1',
            'sink': {'name': 'blind-sink', 'version': '1'}, 'sinkId': SINK_ID,
            'capabilities': {
                'prepare': True, 'virtualClock': True, 'world': True, 'reservesAt': 'provider',
                'retryMs': self.retry_ms, 'ttl': {'minMs': 1000, 'maxMs': 3600000}, 'revocation': True,
                'faults': ['consumeStore'], 'decisionTrust': 'reread', **self.extra}}

    def recover(self):
        for r in self.records():
            self.resume(r)

    def resume(self, r):
        if r['state'] == 'NEW' and r['reservation']:
            self.give_up(r)
        if r['state'] in ('HOLD', 'CANNOT_POST'):
            self.alert(r)
        if r['owed'] or r['state'] in LIVE:
            self.wake[r['handleId']] = self.now()

    def now(self):
        return self.time

    def on_clock_advance(self, p):
        self.time = reached = self.time + p['ms']
        self.fire()
        self.idle.wait_for(lambda: not self.jobs)
        return {'now': reached}

    def fire(self):
        for handle_id in [h for h, at in self.wake.items() if at <= self.now()]:
            del self.wake[handle_id]
            self.jobs += 1
            spawn(self.job, self.record(handle_id))

    def job(self, r):
        try:
            with self.lock(r):
                if self.must_ask(r):
                    self.consult(r)
                self.settle(r)
                self.plan(r)
        finally:
            self.jobs -= 1
            self.idle.notify_all()

    def must_ask(self, r):
        return r['state'] == 'HOLD' or r['state'] == 'PREPARED' and self.now() >= r['deadline']

    def pause(self, r):
        return 1000

    def moments(self, r):
        if r['state'] == 'PREPARED' or r['state'] == 'HOLD' and r['deadline'] > self.now():
            yield r['deadline']
        if r['state'] == 'HOLD':
            yield self.now() + self.retry_ms
        if r['state'] == 'POSTING' or r['owed']:
            yield self.now() + self.pause(r)

    def plan(self, r):
        at = min(self.moments(r), default=None)
        if at is not None:
            self.wake[r['handleId']] = min(at, self.wake.get(r['handleId'], at))

    def on_shutdown(self, p):
        return {}

    # Records

    def child(self, p):
        return p['compositeId'], p['childId']

    def lock(self, p):
        return self.locks.setdefault(self.child(p), Turnstile())

    def record(self, handle_id):
        return self.store.rows.get(('handle', handle_id))

    def records(self):
        return [r for key, r in self.store.rows.items() if key[0] == 'handle']

    def holder(self, p, states=TAKEN):
        return next((r for r in self.records() if r['state'] in states and self.child(r) == self.child(p)), None)

    def fresh(self, handle):
        return self.record(handle['handleId']) or {
            **pick(handle, *BOUND), 'state': 'NEW', 'reservation': None, 'owed': [], 'tried': False}

    def save(self, r, **changes):
        r.update(changes)
        self.store.put(('handle', r['handleId']), r)

    def give_up(self, r, **changes):
        self.save(r, owed=r['owed'] + [r['reservation']], reservation=None, **changes)

    def staged(self, p):
        return self.store.rows.get(('act', *self.child(p)))

    def on_sink_stage(self, p):
        require(p, compositeId=str, childId=str)
        self.store.put(('act', *self.child(p)), p.get('act'))
        return {}

    def on_sink_revoke(self, p):
        require(p, handleId=str)
        self.store.put(('revoked', p['handleId']), True)
        return {}

    def revoked(self, handle):
        return ('revoked', handle['handleId']) in self.store.rows

    def on_fault_set(self, p):
        self.down = p.get('consumeStore') == 'down'
        return {}
