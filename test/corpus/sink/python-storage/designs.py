"""Right designs. The docstring of each is its entry in programs.json."""
import json
import time

from base import DECIDED, OPEN, Sink, rejected
from support import TURN, Failure, Snapshot, Sqlite, spawn


class CompactedJournal(Sink):
    """A journal that is compacted at each start; posts and releases happen before the answer."""

    def recover(self):
        self.store.compact(self.store.rows.items())
        super().recover()


class EagerSnapshot(Sink):
    """One snapshot file; reads the log before and after reserving, writes ABORT on abort, gives no receipts."""
    Store, receipts, abort_writes = Snapshot, False, True

    def promise(self, r, act, ttl):
        value = self.read(r)
        if value is None:
            raise Failure(-32011 if r['owed'] else -32010, 'LOG_UNREACHABLE')
        if value in DECIDED:
            self.save(r, state='REJECTED', code='LATE_PREPARE')
            return rejected('LATE_PREPARE')
        return super().promise(r, act, ttl)


class SqliteOutbox(Sink):
    """SQLite; posts and releases leave from an outbox after the answer, with pauses that double up to five minutes."""
    Store = Sqlite

    def settle_now(self, r):
        pass

    def pause(self, r):
        return min(250 << min(self.tries.get(r['handleId'], 0), 20), 300000)


class OneAtATime(Sink):
    """Claims no concurrency, has one lock for all children, always looks up before posting, and alerts at each retry."""
    Store = Snapshot
    extra = {'concurrency': False, 'revocation': False, 'faults': []}

    def lock(self, p):
        return super().lock({'compositeId': '', 'childId': ''})

    def fresh(self, handle):
        r = super().fresh(handle)
        r['tried'] = True
        return r

    def apply(self, r, value):
        if value is None and r['state'] == 'HOLD':
            self.alert(r)
        super().apply(r, value)


class OwnLedger(Sink):
    """Keeps reservations in its own SQLite ledger, and calls the provider only for effects."""
    Store, extra = Sqlite, {'reservesAt': 'sink'}

    def reserve(self, r):
        return {'accepted': True}

    def release(self, r, reservation):
        return {'accepted': True}


class Polling(Sink):
    """Does nothing on commit or abort of a promise, and finds decisions by reading the log every two seconds."""

    def hear(self, r, write):
        pass

    def must_ask(self, r):
        return r['state'] in OPEN

    def moments(self, r):
        yield from super().moments(r)
        if r['state'] == 'PREPARED':
            yield self.now() + 2000


class RealClock(Sink):
    """Runs on the clock of the machine, with a ticking thread."""
    retry_ms = 200
    extra = {'virtualClock': False, 'ttl': {'minMs': 200, 'maxMs': 3600000}}

    def now(self):
        return int(time.time() * 1000)

    def pause(self, r):
        return 200

    def recover(self):
        super().recover()
        spawn(self.tick)

    def tick(self):
        from threading import Condition
        never = Condition(TURN)
        while True:
            never.wait(0.02)
            self.fire()


class PlainHttp(Sink):
    """Reaches log and provider over plain HTTP, repeats a lost reserve under its id, and takes webhooks as hints."""
    extra = {'webhooks': True}

    def on_initialize(self, p):
        self.urls, self.call = {name: p[name]['url'].rstrip('/') for name in ('log', 'world')}, self.over_http
        return super().on_initialize(p)

    def on_world_event(self, p):
        for r in self.records():
            if r['state'] == 'POSTING' and self.post_key(r) == p.get('idempotencyKey'):
                self.wake[r['handleId']] = self.now()
        self.fire()
        return {}

    def reserve(self, r):
        try:
            return super().reserve(r)
        except Failure as failure:
            if failure.code != -32020:
                raise
        try:
            answer = super().reserve(r)
            if answer.get('accepted') is True:
                return answer
        except Failure:
            pass
        raise Failure(-32020, 'NO_REPLY')  # the first request may stand, so its release is owed

    def over_http(self, method, p):
        from http.client import HTTPConnection, HTTPException
        from urllib.parse import quote, urlsplit
        escape = lambda name: quote(p[name], safe='', errors='surrogatepass')
        if method.startswith('log.'):
            verb = 'GET' if method == 'log.read' else 'POST'
            path = '/composites/%s/decision?digest=%s' % (escape('compositeId'), escape('compositeDigest'))
        elif method == 'world.release':
            verb, path = 'DELETE', '/reservations/' + escape('reservationId')
        elif method == 'world.lookup':
            verb, path = 'GET', '/effects?idempotencyKey=' + escape('idempotencyKey')
        else:
            verb, path = 'POST', '/effects' if method == 'world.post' else '/reservations'
        url = urlsplit(self.urls[method.split('.')[0]])
        headers = {'Content-Type': 'application/json'}
        if 'idempotencyKey' in p:
            headers['Idempotency-Key'] = p['idempotencyKey']
        body = json.dumps({k: v for k, v in p.items() if k != 'idempotencyKey'}).encode() if verb == 'POST' else None
        connection = HTTPConnection(url.netloc)
        TURN.release()
        try:
            connection.request(verb, url.path + path, body, headers)
            response = connection.getresponse()
            status, text = response.status, response.read()
            if status < 300:
                return json.loads(text)
        except (OSError, ValueError, HTTPException):
            raise Failure(-32020, 'NO_REPLY')
        finally:
            connection.close()
            TURN.acquire()
        if status == 404 and method == 'world.lookup':
            return {'found': False}
        if status == 402:
            return {'accepted': False, 'final': True}
        if status == 409 and method == 'log.cas':
            raise Failure(-32021, 'REFUSED')
        raise Failure(-32010 if status == 503 else -32011, 'HTTP_%d' % status)

    def post_key(self, r):
        return 'post-%s-1' % r['handleId']  # no blank at either end, which a header would lose
