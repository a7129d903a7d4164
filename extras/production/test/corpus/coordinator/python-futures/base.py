"""A right coordinator. An instance is one composite; class methods are the service."""
import json
import os
from hashlib import sha256
from runtime import Future, Journal, Refusal, loop

ENDS = ('EFFECTUATED', 'ABORTED', 'STALLED', 'CONTAINED')
SPLIT = ('COMPENSATING', 'STALLED', 'CONTAINED', 'UNKNOWN')


class Base:
    Store = Journal
    mitigation = compensation = True
    parallel = True          # children all at once, or one after another
    retry_votes = True       # after an error: ask again, or try ABORT
    on_restart = 'read'      # 'read' the log and vote again, or try 'abort'
    keep_votes = False
    read_after_error = True  # or repeat the CAS
    eager = True             # compensate as soon as the split is known
    attempts = 1
    hints = False
    verbose = False          # say PREPARED and COMMIT_DECIDED
    never = ('CANNOT_POST', 'REJECTED')
    released = ('RELEASED', 'REJECTED', 'NEVER_PREPARED')
    runs = {}

    # ---- the service

    @classmethod
    def handle(cls, method, p):
        if method == 'initialize':
            loop.now = p['now']
            folder = p.get('dataDir') or os.environ['FINALITY_DATA_DIR']
            os.makedirs(folder, exist_ok=True)
            cls.store = cls.Store(folder)
            cls.recover([cls(r, True) for r in cls.store.load()])
            return {'protocolVersion': '0.1', 'coordinator': {'name': 'blind', 'version': '1'},
                    'capabilities': {k: True for k in ('mitigation', 'compensation') if getattr(cls, k)}}
        if method == 'coordinator.effectuate':
            return cls.effectuate(p)
        if method == 'coordinator.receipt':
            if cls.key(p) not in cls.runs:
                raise Refusal(-32602, 'no such composite')
            return cls.runs[cls.key(p)].receipt()
        if method == 'clock.advance':
            loop.now += p['ms']
            loop.drain()
            return {'now': loop.now}
        if method == 'shutdown':
            return {}
        raise Refusal(-32601, 'no such method')

    @staticmethod
    def key(p):
        return json.dumps([p['compositeId'], p['compositeDigest']])

    @staticmethod
    def order(child):
        return child['childId'].encode()

    @classmethod
    def recover(cls, runs):
        for run in runs:
            loop.spawn(run.run())

    @classmethod
    def effectuate(cls, p):
        rows = [[c['childId'], c['actDigest'], c['sinkId'], c['required']]
                for c in sorted(p['children'], key=cls.order)]
        text = json.dumps([p['joinRule'], rows], separators=(',', ':'), ensure_ascii=False)
        if p['compositeDigest'] != 'sha256:' + sha256(text.encode()).hexdigest():
            return {'accepted': False, 'reasonCode': 'BAD_DIGEST'}
        if p['profile'] == 'ef-composite-strict' and (
                p['joinRule'] != 'ALL_REQUIRED' or not all(c['prepare'] for c in p['children'])):
            return {'accepted': False, 'reasonCode': 'NOT_STRICT'}
        if cls.key(p) in cls.runs:
            cls.runs[cls.key(p)].again(p)
        else:
            cls.begin(p)
        return {'accepted': True}

    @classmethod
    def begin(cls, p):
        spec = {k: p[k] for k in ('compositeId', 'compositeDigest', 'profile', 'deadlineAt', 'handle')}
        spec['children'] = [{k: v for k, v in c.items() if k != 'act'} for c in p['children']]
        run = cls({'spec': spec, 'accepted': loop.now}, False)
        run.acts = {c['childId']: c['act'] for c in p['children'] if 'act' in c}
        run.save()
        loop.spawn(run.run())

    # ---- one composite

    def __init__(self, record, restarted):
        self.r, self.spec, self.restarted, self.acts = record, record['spec'], restarted, {}
        for table in ('votes', 'posted', 'refused', 'told', 'freed', 'rejections', 'undone'):
            record.setdefault(table, {})
        if not self.keep_votes:
            record['votes'] = {}
        self.about = {k: self.spec[k] for k in ('compositeId', 'compositeDigest')}
        children = self.spec['children']
        self.voters = [c for c in children if c['prepare']]
        self.required = [c for c in children if c['required']]
        self.direct = [c for c in self.required if not c['prepare']]
        self.optional = [c for c in children if not c['required']]
        self.undoing = {}
        self.runs[self.key(self.spec)] = self

    def again(self, p):
        pass

    def save(self):
        self.store.put(self.key(self.spec), self.r)

    def note(self, table, child, value=True):
        self.r[table][child['childId']] = value
        self.save()

    def has(self, table, child):
        return child['childId'] in self.r[table]

    def every(self, table, children):
        return all(self.has(table, c) for c in children)

    def answered(self, children):
        return all(self.has('posted', c) or self.has('refused', c) for c in children)

    def pause(self, n):
        return loop.sleep(min(250 << min(n, 10), 30000))

    async def stage(self):
        """A place between two stages of the work."""

    async def each(self, work, children):
        if self.parallel:
            await loop.all([work(c) for c in children])
        else:
            for c in children:
                await work(c)

    def matches(self, method, c, receipt):
        want = {**self.about, 'childId': c['childId'], 'sinkId': c['sinkId'],
                'handleId': c['handle'].get('handleId'), 'actDigest': c['actDigest']}
        return all(receipt.get(k) == v for k, v in want.items())

    async def sink(self, method, c, **more):
        a = await loop.call(method, {**self.about, 'sinkId': c['sinkId'], 'childId': c['childId'],
                                     'handle': c['handle'], **more})
        receipt = a.get('receipt')
        if isinstance(receipt, dict):
            return a if self.matches(method, c, receipt) else {'failed': -32011}
        needs = 'PREPARED' if method == 'sink.prepare' else 'EFFECTUATED'
        return {'failed': -32011} if a.get('decision') == needs else a

    async def until(self, ask, settled):
        n = 0
        while True:
            a = await ask()
            if settled(a):
                return a
            await self.pause(n)
            n += 1

    async def run(self):
        if not self.r.get('decision'):
            self.r['decision'] = await self.decide()
            self.save()
        await self.stage()
        if self.r['decision'] == 'ABORT':
            await self.each(self.release, self.to_release())
        else:
            await self.drive()

    # ---- the decision

    def deadline(self):
        return self.spec['deadlineAt']

    def value(self, a):
        v = a.get('retiredValue') if a.get('value') == 'RETIRED' else a.get('value')
        return v if v in ('COMMIT', 'ABORT') else None

    async def read(self):
        return self.value(await loop.call('log.read', self.about))

    async def decide(self):
        if self.restarted and self.on_restart == 'abort':
            return await self.write('ABORT')
        if self.restarted and self.on_restart == 'read':
            known = await self.read()
            if known:
                return known
        want = await self.collect()
        await self.stage()
        return await self.write(want)

    def all_voted(self):
        return self.every('votes', self.voters)

    async def collect(self):
        if self.all_voted():
            return 'COMMIT'
        if loop.now >= self.deadline():
            return 'ABORT'
        self.verdict = Future()

        async def watch():
            await loop.at(self.deadline())
            self.verdict.set('ABORT')
        loop.spawn(watch())
        loop.spawn(self.each(self.vote, [c for c in self.voters if not self.has('votes', c)]))
        return await self.verdict

    async def vote(self, c):
        n, more = 0, {'ttlMs': c['ttlMs']}
        if self.hints and c['childId'] in self.acts:
            more['hint'] = self.acts[c['childId']]
        while not self.verdict.done and loop.now < self.deadline():
            a = await self.sink('sink.prepare', c, **more)
            if self.verdict.done or loop.now >= self.deadline():
                return
            if a.get('decision') == 'PREPARED':
                self.promised(c)
                if self.all_voted():
                    self.verdict.set('COMMIT')
                return
            if a.get('decision') == 'REJECTED':
                self.rejected(c, a)
                return self.verdict.set('ABORT')
            if not self.retry_votes:
                return self.verdict.set('ABORT')
            await self.pause(n)
            n += 1

    def promised(self, c):
        self.r['votes'][c['childId']] = True
        if self.keep_votes:
            self.save()

    def rejected(self, c, a):
        self.r['reason'] = a.get('reasonCode')

    async def current(self):
        a = await self.until(lambda: loop.call('ped.check', {**self.about, 'handle': self.spec['handle']}),
                             lambda a: isinstance(a.get('current'), bool))
        return a['current']

    async def cas(self, want):
        return await loop.call('log.cas', {**self.about, 'value': want, 'writer': 'blind'})

    async def write(self, want):
        n = 0
        while True:
            if want == 'COMMIT' and not await self.current():
                want, self.r['reason'] = 'ABORT', 'EF-041'
            a = await self.cas(want)
            known = self.value(a)
            if not known and (self.read_after_error or a.get('failed') == -32021):
                known = await self.read()
            if known:
                return known
            await self.pause(n)
            n += 1

    # ---- after the decision

    def to_release(self):
        return self.voters

    async def release(self, c):
        if not self.has('freed', c):
            await self.until(lambda: self.sink('sink.abort', c), lambda a: a.get('decision') in self.released)
            self.note('freed', c)

    async def drive(self):
        if self.r['rejections']:
            self.alert_again()
        if self.eager:
            self.contain()
        await self.each(self.commit, self.voters)
        if self.direct and self.may_go_on():
            await self.stage()
            await self.commit_direct()
        if self.every('posted', self.required):
            await loop.all([self.tell(c) for c in self.optional])
        self.contain()

    def may_go_on(self):
        return self.every('posted', self.voters)

    async def commit_direct(self):
        await self.each(self.commit, self.direct)

    async def commit(self, c):
        if self.answered([c]):
            return
        a = await self.until(lambda: self.sink('sink.commit', c),
                             lambda a: a.get('decision') in ('EFFECTUATED',) + self.never)
        if a.get('decision') == 'EFFECTUATED':
            self.note('posted', c, a['receipt'])
        elif a.get('decision') in self.never:
            self.note('refused', c)
        if self.eager:
            self.contain()

    async def tell(self, c):
        if not self.has('told', c):
            await self.until(lambda: self.sink('sink.commit', c), lambda a: 'failed' not in a)
            self.note('told', c)

    def split(self):
        return bool(self.r['posted'] and self.r['refused'])

    def to_undo(self):
        return [c for c in self.required if self.has('posted', c)]

    def contain(self):
        if self.compensation and self.split():
            for c in self.to_undo():
                if c['childId'] not in self.undoing:
                    self.undoing[c['childId']] = loop.spawn(self.undo(c))

    async def issue(self, c, attempt):
        p = {**self.about, 'childId': c['childId'], 'attempt': attempt}
        a = await self.until(lambda: loop.call('ped.issue', p), lambda a: 'handle' in a)
        return {'sinkId': c['sinkId'], 'childId': c['childId'],
                **{k: a[k] for k in ('compositeId', 'compositeDigest', 'handle')}}

    async def compensate(self, c, attempt):
        p = await self.issue(c, attempt)
        return await self.until(lambda: loop.call('sink.compensate', p), self.compensation_answered)

    @staticmethod
    def compensation_answered(a):
        return a.get('decision') == 'REJECTED' or a.get('decision') == 'EFFECTUATED' and 'receipt' in a

    async def undo(self, c):
        while not self.has('undone', c):
            attempt = self.r['rejections'].get(c['childId'], 0) + 1
            if attempt > self.attempts:
                return
            a = await self.compensate(c, attempt)
            if a['decision'] == 'EFFECTUATED':
                return self.note('undone', c, a['receipt'])
            self.note('rejections', c, attempt)
            self.alert()

    def alert(self):
        loop.send(method='alert', params={**self.about, 'reasonCode': 'EF-047', 'message': 'a compensation was rejected'})

    def alert_again(self):
        """The crash may have cut the alert off."""
        self.alert()

    # ---- the receipt

    def state(self):
        r = self.r
        if r.get('decision') == 'ABORT':
            return 'ABORTED'
        if not r.get('decision'):
            return 'PREPARED' if self.verbose and self.all_voted() else 'NON_EFFECTIVE'
        if self.every('posted', self.required):
            return 'EFFECTUATED'
        if self.every('refused', self.voters):
            return 'STALLED'
        if not self.split():
            return 'COMMIT_DECIDED' if self.verbose else 'NON_EFFECTIVE'
        if any(i not in r['undone'] for i in r['rejections']):
            return 'UNKNOWN'
        told = self.required if self.every('posted', self.voters) else self.voters
        return 'CONTAINED' if self.answered(told) and self.every('undone', self.to_undo()) else 'COMPENSATING'

    def receipt(self):
        state = self.state()
        out = {**self.about, 'profile': self.spec['profile'], 'state': state,
               'receipts': [x for t in ('posted', 'undone') for x in self.r[t].values() if x]}
        if state == 'EFFECTUATED':
            out['consume'] = 'CONSUMED'
        elif state in SPLIT:
            out['reasonCode'] = 'EF-047'
        elif state == 'ABORTED' and self.r.get('reason') not in (None, 'EF-047'):
            out['reasonCode'] = self.r['reason']
        return out
