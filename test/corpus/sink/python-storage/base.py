"""A sink. Designs and faults override single steps of it."""
import binascii
import hashlib
import hmac
import os

from core import BOUND, DECIDED, LIVE, NAMES, OPEN, SINK_ID, Core, pick, rejected, require
from support import Failure, canonical


class Sink(Core):
    # Prepare

    def genuine(self, handle):
        signature = handle.get('signature')
        if not isinstance(signature, dict) or signature.get('alg') != 'HS256':
            return False
        text = canonical({name: value for name, value in handle.items() if name != 'signature'})
        for key in self.keys:
            if (key.get('kid'), key.get('use'), key.get('alg')) == (signature.get('kid'), 'ped', 'HS256'):
                secret = binascii.a2b_base64(key['jwk']['k'].replace('-', '+').replace('_', '/') + '==')
                mac = binascii.b2a_base64(hmac.digest(secret, text, 'sha256'), newline=False).decode()
                if mac.replace('+', '-').replace('/', '_').rstrip('=') == signature.get('value'):
                    return handle.get('handleType') != 'COMPOSITE' and isinstance(handle.get('handleId'), str)
        return False

    def fits(self, p, handle):
        return handle.get('sinkId') == SINK_ID and pick(p, *NAMES) == pick(handle, *NAMES)

    def current(self, handle):
        expires = handle.get('expiresAt')
        return (type(expires) in (int, float) and self.now() < expires
                and handle.get('generation') == 1 and not self.revoked(handle))

    def on_sink_prepare(self, p):
        require(p, compositeId=str, compositeDigest=str, childId=str, handle=dict)
        handle = p['handle']
        with self.lock(p):
            if self.down:
                return rejected('EF-081')
            if not self.genuine(handle):
                return rejected('EF-040')
            r, act = self.fresh(handle), self.staged(p)
            fits = self.fits(p, handle) and pick(r, *BOUND) == pick(handle, *BOUND)
            if fits and r['state'] in LIVE:
                return self.repeat(r, p)
            if act is None or 'sha256:' + hashlib.sha256(canonical(act)).hexdigest() != handle.get('actDigest'):
                return rejected('EF-023')
            if not fits or r['state'] != 'NEW' or self.holder(p):
                return rejected('EF-040')
            if not self.current(handle):
                return rejected('EF-041')
            try:
                return self.promise(r, act, p.get('ttlMs') or 10000)
            finally:
                self.plan(r)

    def repeat(self, r, p):
        return self.verdict(r, 'PREPARED')

    def reservation_id(self, r):
        return 'r-' + os.urandom(12).hex()

    def reserve(self, r):
        return self.call('world.reserve', {
            'reservationId': r['reservation'], 'idempotencyKey': 'reserve-' + os.urandom(12).hex(),
            **pick(r, 'handleId', 'compositeId', 'childId')})

    def promise(self, r, act, ttl):
        self.save(r, reservation=self.reservation_id(r))
        try:
            answer = self.reserve(r)
        except Failure as failure:
            if not failure.definite:
                self.withdraw(r)
                raise Failure(-32011, 'PROVIDER_UNREACHABLE')
            answer = {'accepted': False}
        if answer.get('accepted') is not True:
            if answer.get('final') is True:
                self.save(r, reservation=None, state='REJECTED', code='ACT_REFUSED')
                return rejected('ACT_REFUSED')
            self.save(r, reservation=None)
            self.settle(r)
            raise Failure(-32010, 'NOT_NOW')
        value = self.read(r)
        if value in DECIDED:
            self.withdraw(r, state='REJECTED', code='LATE_PREPARE')
            return rejected('LATE_PREPARE')
        if self.revoked(r):
            self.withdraw(r)
            return rejected('EF-041')
        if value is None:
            self.withdraw(r)
            raise Failure(-32011 if r['owed'] else -32010, 'LOG_UNREACHABLE')
        self.save(r, state='PREPARED', act=act, ttl=ttl, deadline=self.now() + ttl)
        return self.verdict(r)

    def withdraw(self, r, **changes):
        self.give_up(r, **changes)
        self.settle_now(r)

    # The log

    def same_register(self, r, register):
        key = ('register', r['compositeId'], r['compositeDigest'])
        if key not in self.store.rows:
            self.store.put(key, register)
        return self.store.rows[key] == register

    def foreign(self, r, answer):
        return answer.get('registerId') is not None and not self.same_register(r, answer['registerId'])

    def value_of(self, answer):
        if answer.get('value') == 'RETIRED':
            return answer['retiredValue'] if answer.get('retiredValue') in DECIDED else None
        return answer['value'] if answer.get('value') in DECIDED + ('EMPTY',) else None

    def read(self, r):
        """EMPTY, COMMIT, ABORT, or None for no answer."""
        try:
            answer = self.call('log.read', pick(r, 'compositeId', 'compositeDigest'))
        except Failure:
            return None
        return None if self.foreign(r, answer) else self.value_of(answer)

    def write_abort(self, r):
        try:
            answer = self.call('log.cas', {**pick(r, *NAMES[:2]), 'value': 'ABORT', 'writer': SINK_ID})
        except Failure as failure:
            value = self.write_failed(r, failure)
        else:
            if self.foreign(r, answer) or answer.get('outcome') not in ('won', 'refused'):
                return None
            value = self.read(r) if answer.get('value') in (None, 'EMPTY') else self.written(answer)
        return value if value in DECIDED else None

    def written(self, answer):
        return self.value_of(answer)

    def write_failed(self, r, failure):
        return self.read(r) if failure.code == -32021 else None

    def consult(self, r, write=False):
        value = self.read(r)
        if value == 'EMPTY' and (write or self.now() >= r['deadline']):
            value = self.write_abort(r)
        self.apply(r, value)

    def apply(self, r, value):
        if value == 'COMMIT':
            self.save(r, state='POSTING')
        elif value == 'ABORT':
            self.give_up(r, state='RELEASED')
        elif value == 'EMPTY' and r['state'] == 'HOLD':
            self.save(r, state='PREPARED')
        elif value is None and r['state'] != 'HOLD':
            self.save(r, state='HOLD')
            self.alert(r)

    def alert(self, r):
        code = 'EF-048' if r['state'] == 'HOLD' else r['state']
        self.wire.send(method='alert', params={
            **pick(r, 'compositeId', 'childId'), 'reasonCode': code, 'message': 'a child is in ' + r['state']})

    # Commit and abort

    def on_sink_commit(self, p):
        return self.told(p, False)

    def on_sink_abort(self, p):
        return self.told(p, self.abort_writes)

    def told(self, p, write):
        require(p, compositeId=str, compositeDigest=str, childId=str, handle=dict)
        handle = p['handle']
        with self.lock(p):
            if not self.genuine(handle) or not self.fits(p, handle):
                return rejected('EF-040')
            r = self.fresh(handle)
            if pick(r, *NAMES) != pick(p, *NAMES):
                return rejected('EF-040')
            if r['state'] == 'NEW':
                return self.unprepared(r)
            if r['state'] == 'REJECTED':
                return rejected(r['code'])
            self.hear(r, write)
            self.plan(r)
            return self.verdict(r)

    def hear(self, r, write):
        if r['state'] in OPEN:
            self.consult(r, write)
        self.settle_now(r)

    def unprepared(self, r):
        if self.holder(r):
            return rejected('EF-040')
        if self.down:
            raise Failure(-32010, 'EF-081')
        if self.read(r) not in DECIDED:
            return {'decision': 'NEVER_PREPARED'}
        self.save(r, state='REJECTED', code='LATE_PREPARE')
        return rejected('LATE_PREPARE')

    # What is owed to the provider

    def settle_now(self, r):
        self.settle(r)

    def settle(self, r):
        if r['state'] == 'POSTING' or r['owed']:
            self.tries[r['handleId']] = self.tries.get(r['handleId'], 0) + 1
        if r['state'] == 'POSTING':
            try:
                self.post(r)
            except Failure:
                pass
        for reservation in list(r['owed']):
            try:
                if self.release(r, reservation).get('accepted') is True:
                    self.save(r, owed=[other for other in r['owed'] if other != reservation])
            except Failure:
                pass

    def release(self, r, reservation):
        return self.call('world.release', {
            'reservationId': reservation, 'handleId': r['handleId'], 'idempotencyKey': 'release-' + os.urandom(12).hex()})

    def post_key(self, r):
        return 'post-' + r['handleId']

    def look_up(self, r):
        return self.call('world.lookup', {'idempotencyKey': self.post_key(r)})

    def post(self, r):
        if r['tried']:
            answer = self.look_up(r)
            if answer.get('found') is True:
                return self.save(r, state='EFFECTUATED', effect=answer.get('providerReference'))
            if answer.get('found') is not False:
                return
        self.save(r, tried=True)
        answer = self.call('world.post', {
            **pick(r, 'compositeId', 'childId', 'act', 'handleId'), 'idempotencyKey': self.post_key(r)})
        if answer.get('accepted') is True:
            self.save(r, state='EFFECTUATED', effect=answer.get('providerReference'))
        elif answer.get('final') is True:
            self.save(r, state='CANNOT_POST')
            self.alert(r)

    # Reports

    def verdict(self, r, decision=None):
        answer = {'decision': decision or r['state']}
        if self.receipts:
            answer['receipt'] = {**answer, **pick(r, *BOUND), 'sinkId': SINK_ID, 'at': self.now()}
            if r.get('effect'):
                answer['receipt']['effectId'] = r['effect']
        if answer['decision'] in ('HOLD', 'CANNOT_POST'):
            answer['reasonCode'] = 'EF-048' if answer['decision'] == 'HOLD' else 'CANNOT_POST'
        return answer

    def on_sink_status(self, p):
        require(p, compositeId=str, childId=str)
        r = self.holder(p) or self.holder(p, ('RELEASED',))
        if r and r['state'] == 'HOLD':
            return {'state': 'HOLD', 'reasonCode': 'EF-048'}
        return {'state': r['state'] if r else 'NEVER_PREPARED'}

    def on_sink_effects(self, p):
        done = [r for r in self.records() if r['state'] == 'EFFECTUATED']
        return {'effects': [pick(r, 'compositeId', 'childId', 'actDigest') for r in done]}

    def on_sink_reservations(self, p):
        return {'reservations': [pick(r, 'compositeId', 'childId') for r in self.records() if r['state'] in LIVE]}
