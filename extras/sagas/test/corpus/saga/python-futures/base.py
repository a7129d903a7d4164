"""A right orchestrator. An instance is one saga; class methods are the service."""
import os
from calls import Calls, Step
from runtime import Future, Journal, Refusal, Scope, loop


class Base(Calls):
    Store = Journal
    virtual = True
    journal = decisions = False
    parallel = True       # independent steps side by side
    undo_the_rest = True  # go on where rules 6 and 7 leave the choice
    redo_bounce = False   # undo once more, or hand over
    sagas = {}

    # ---- the service

    @classmethod
    def handle(cls, method, p, id):
        if method == 'initialize':
            loop.virtual, loop.clock = cls.virtual, p.get('now', 0)
            folder = p.get('dataDir') or os.environ['FINALITY_DATA_DIR']
            os.makedirs(folder, exist_ok=True)
            cls.store = cls.Store(folder)
            cls.recover(cls.store.load())
            claims = {'virtualClock': cls.virtual, 'journal': cls.journal, 'decisions': cls.decisions}
            return {'protocolVersion': '0.2', 'orchestrator': {'name': 'blind', 'version': '1'},
                    'capabilities': {k: v for k, v in claims.items() if v}}
        if method not in ('saga.start', 'saga.result', 'saga.bounced') + (
                ('saga.journal',) * cls.journal + ('saga.decide',) * cls.decisions):
            raise Refusal(-32601, 'no such method')
        saga = cls.sagas.get(p.get('saga'))
        if method == 'saga.start':
            saga.again(p) if saga else cls.begin(p)
            return {}
        if not saga:
            raise Refusal(-32602, 'no such saga')
        if method == 'saga.result':
            if saga.r['end'] or cls.virtual:
                return saga.r['end'] or {'state': 'running'}
            return saga.waiting.append(id)
        if method == 'saga.journal':
            return {'entries': saga.r['entries']}
        if p.get('step') not in saga.steps:
            raise Refusal(-32602, 'no such step')
        if method == 'saga.bounced':
            saga.bounced(saga.steps[p['step']])
        else:
            saga.decide(saga.steps[p['step']], p['decision'])
        return {}

    @classmethod
    def begin(cls, p):
        saga = cls({'saga': p['saga'], 'workflow': p['workflow'], 'url': p['url'], 'input': p.get('input') or {},
                    'started': loop.now, 'steps': {}, 'entries': [], 'end': None})
        saga.save()
        saga.launch()

    @classmethod
    def recover(cls, records):
        for record in records:
            saga = cls(record)
            if not record['end']:
                saga.resume()

    # ---- one saga

    def __init__(self, record):
        self.r, self.waiting, self.scope = record, [], Scope()
        self.docs = {d['step']: d for d in record['workflow']['steps']}
        self.steps = {n: Step(d, record['steps'].setdefault(n, {})) for n, d in self.docs.items() if self.wanted(d)}
        self.below = {n: self.ancestors(n) for n in self.steps}
        self.sagas[record['saga']] = self

    def wanted(self, doc):
        return 'when' not in doc or self.r['input'].get(doc['when']) is True

    def ancestors(self, name):
        found, todo = set(), [name]
        while todo:
            new = set(self.docs[todo.pop()].get('after', [])) - found
            found |= new
            todo += new
        return found & set(self.steps)

    def above(self, s):
        return [t for t in self.steps.values() if s.name in self.below[t.name]]

    def save(self):
        self.store.put(self.r['saga'], self.r)

    def again(self, p):
        pass

    def resume(self):
        self.launch()

    def launch(self):
        self.scope.dead = True
        self.scope = Scope()
        loop.spawn(self.watch(), self.scope)
        loop.spawn(self.run(), self.scope)

    def deadline(self):
        return self.r['started'] + self.r['workflow'].get('deadline_ms', 10 ** 13)

    async def watch(self):
        while loop.now < self.deadline():
            await loop.at(self.deadline())
        await self.expire()

    async def expire(self):
        self.finish('escalated')
        await Future()

    def left(self):
        return [n for n, s in self.steps.items() if s.open]

    def finish(self, state):
        self.scope.dead = True
        self.r['end'] = {'state': state, **({'open': self.left()} if state == 'escalated' else {})}
        self.save()
        while self.waiting:
            loop.reply(self.waiting.pop(), result=self.r['end'])

    async def schedule(self, ready, work):
        """Gives each step to work, once, as soon as it is ready; ends when nothing is left to run."""
        taken, running, wake = set(), set(), [None]

        async def one(s):
            await work(s)
            running.remove(s)
            wake[0].set()
        while True:
            wake[0] = Future()
            for s in self.in_order():
                if s not in taken and (self.parallel or not running) and ready(s):
                    taken.add(s)
                    running.add(s)
                    loop.spawn(one(s))
            if not running:
                return
            await wake[0]

    def in_order(self):
        return self.steps.values()

    def may_do(self, s):
        if s.r.get('kept') or s.do['state'] not in ('new', 'idle', 'unknown'):
            return False
        if s.do['state'] != 'new':
            return True
        return not self.r.get('abort') and all(self.steps[n].do['state'] == 'done' for n in self.below[s.name])

    def cleared(self, s):
        unconfirmed = self.undo_the_rest and s.status == 'none' and s.undo['state'] == 'accepted'
        return not s.open or s.r.get('kept') or unconfirmed

    def may_undo(self, s):
        if not s.open or s.do['state'] != 'done' or s.r.get('kept') or s.stuck:
            return False
        if s.undo['state'] != 'new':
            return True
        if self.r.get('halted'):
            return False
        if not self.undo_the_rest and any(t.stuck and t.undo['state'] != 'accepted' for t in self.steps.values()):
            return False
        return all(self.cleared(t) for t in self.above(s))

    async def check_holds(self):
        """Asks about every tentative step until one round finds them all standing, or one expired."""
        holds = [s for s in self.steps.values() if s.tentative and s.status != 'none']
        while holds and not self.r.get('abort'):
            await loop.at(max(s.gate['get'] for s in holds))
            seen = await loop.all([self.get(s) for s in holds])
            for s, (state, _) in zip(holds, seen):
                if state == 'reversed':
                    self.gone(s)
                elif state != 'committed':
                    self.ask_later(s)
            if all(state in ('committed', 'none') for state, _ in seen):
                return

    async def run(self):
        await self.schedule(self.may_do, self.forward)
        if not self.r.get('abort'):
            if any(s.do['state'] != 'done' for s in self.steps.values()):
                return self.finish('escalated')
            await self.check_holds()
            if not self.r.get('abort'):
                return self.finish('success')
        # An inverse that a crash cut off may have been refused: settle those before another one begins.
        await self.schedule(lambda s: s.undo['state'] == 'unknown' and self.may_undo(s), self.backward)
        await self.schedule(self.may_undo, self.backward)
        if self.r.pop('once_more', False) and self.outcome() == 'escalated':
            return self.reopen()
        self.finish(self.outcome())

    def outcome(self):
        left = [s for s in self.steps.values() if s.open]
        if any(not s.r.get('kept') for s in left):
            return 'escalated'
        return 'partially_resolved' if left else 'compensated'

    def reopen(self):
        self.r.update(end=None, halted=False, started=loop.now)
        for s in self.steps.values():
            s.fresh()
        self.save()
        self.launch()

    def bounced(self, s):
        if s.do['state'] != 'gone':
            return
        s.do['state'] = 'done'
        s.undo.pop('since', None)
        s.undo.update(state='new', gen=s.undo['gen'] + 1)
        if self.redo_bounce:
            self.reopen()
        else:
            self.finish('escalated')

    def decide(self, s, decision):
        if (self.r['end'] or {}).get('state') not in (None, 'escalated'):
            return
        if decision == 'accept':
            s.r['kept'] = self.r['abort'] = True
        elif s.undo['state'] == 'refused':
            s.undo['state'] = 'idle'
        if self.r['end']:
            return self.reopen()
        self.r.update(started=loop.now, once_more=True)  # a second decision while the first is carried out
        self.save()
