"""How one step is done and undone.

The record of a step has `do` and `undo`, each with `state`, `gen` (of its key) and `since` (first POST under the key).
do:   new, idle (tried, nothing happened), unknown, done, failed, gone (a GET said reversed)
undo: new, idle, unknown, accepted, refused
"""
import json
from hashlib import sha256
from runtime import loop, quote


class Step:
    def __init__(self, doc, record):
        self.doc, self.r, self.name = doc, record, doc['step']
        self.do = record.setdefault('do', {'state': 'new', 'gen': 0})
        self.undo = record.setdefault('undo', {'state': 'new', 'gen': 0})
        self.provider, self.inverse = doc['provider'], doc.get('compensation')
        self.status = self.provider.get('status', 'none')
        retries = doc.get('retries') or {'attempts': 1, 'backoff_ms': 100}
        self.attempts, self.backoff = retries['attempts'], retries['backoff_ms']
        self.reads, self.tentative = doc.get('class') == 'read-only', doc.get('class') == 'tentative'
        self.gate = {'do': 0, 'undo': 0, 'get': 0}  # no such call before this time
        self.polls = 0
        self.fresh()

    def fresh(self):
        self.tries, self.stuck = {'do': 0, 'undo': 0}, False

    @property
    def open(self):
        return not self.reads and self.do['state'] in ('done', 'unknown')


class Calls:
    ask_first = False  # after an unknown answer: GET before the POST is repeated
    patient = False    # go on asking about an unknown step up to the deadline
    new_keys = False   # a further try under a new key after a final 404
    pass_input = True
    margin = 0         # ms that a POST may need to arrive

    def pause(self, s, n):
        return min(s.backoff << min(n - 1, 4), 16 * s.backoff)

    def poll_pause(self, s, n):
        return min(max(s.backoff, 10) << min(n - 1, 10), max(10 * s.backoff, 4000))

    def key(self, s, kind):
        return kind + '-' + sha256(json.dumps([self.r['saga'], s.name, s.r[kind]['gen']]).encode()).hexdigest()[:40]

    def url(self, s):
        return self.r['url'].rstrip('/') + '/' + quote(s.name)

    def mark(self, s, kind, state, entry=None, key=None):
        s.r[kind]['state'] = state
        if entry and self.journal:
            self.r['entries'].append({'entry': entry, 'step': s.name, 'key': key or self.key(s, kind)})
        self.save()

    async def wait(self, s, kind):
        await loop.at(s.gate[kind])
        if loop.now + self.margin >= self.deadline():
            await loop.at(self.deadline())
            await self.expire()

    def hold_off(self, s, kind, pause, a):
        s.gate[kind] = loop.now + max(pause, a.retry_after)

    async def post(self, s, kind):
        """Writes the intent and sends the POST, with nothing between. Returns what the answer means."""
        side = s.r[kind]
        was_unknown = side['state'] == 'unknown'
        self.stamp(s, kind)
        s.tries[kind] += 1
        self.mark(s, kind, 'unknown', 'intent')
        a = await loop.http('POST', self.url(s) + '/inverse' * (kind == 'undo'), self.key(s, kind), self.body(s, kind))
        self.hold_off(s, kind, self.pause(s, s.tries[kind]), a)
        meaning = self.meaning(a)
        if meaning == 'later' and kind == 'undo' and self.used_up(s, kind):
            self.halt('used up')
        if meaning == 'later':
            self.not_now(s, kind, was_unknown)
        return meaning, a

    def stamp(self, s, kind):
        s.r.setdefault('first', loop.now)
        s.r[kind].setdefault('since', loop.now)

    def body(self, s, kind):
        if kind == 'undo':
            return {'id': s.r.get('id')}
        return {'input': self.r['input']} if self.pass_input else {}

    def meaning(self, a):
        if a.status == 200:
            return 'ok'
        if a.status == 409 and not a.body.get('code'):
            return 'refused'
        return 'later' if a.status in (429, 503) else 'unknown'

    def not_now(self, s, kind, was_unknown):
        self.mark(s, kind, 'unknown' if was_unknown else 'idle')

    async def get(self, s):
        """committed, reversed, never, not yet, none (cannot say) or again."""
        await self.wait(s, 'get')
        a = await loop.http('GET', self.url(s))
        s.polls += 1
        self.hold_off(s, 'get', 0, a)
        if a.status == 200 and a.body.get('state') in ('committed', 'reversed'):
            return a.body['state'], a
        if a.status == 404:
            return 'never' if a.body.get('final') is True else 'not yet', a
        return 'none' if a.status == 501 else 'again', a

    def ask_later(self, s):
        s.gate['get'] = max(s.gate['get'], loop.now + self.poll_pause(s, s.polls))

    def used_up(self, s, kind):
        return s.tries[kind] >= s.attempts

    def forgets_at(self, s, kind):
        return s.r[kind].get('since', loop.now) + s.provider.get('forgets_keys_after_ms', float('inf'))

    async def before(self, limit):
        """Whether a POST arrives before the limit. If it is too close to say, waits until the limit has passed."""
        if loop.now + self.margin < limit:
            return True
        await loop.at(limit)
        return False

    async def may_post(self, s, kind):
        """Pauses, and says whether one more POST is allowed."""
        unknown = s.r[kind]['state'] == 'unknown' and not s.reads
        if self.used_up(s, kind) or unknown and kind == 'do' and not s.provider.get('remembers_keys'):
            return False
        if unknown and loop.now >= self.forgets_at(s, kind):
            return False
        await self.wait(s, kind)
        if unknown and not await self.before(self.forgets_at(s, kind)):
            return False
        return kind == 'do' or await self.in_time(s)

    async def in_time(self, s):
        return await self.before(s.r['first'] + s.inverse.get('deadline_ms', float('inf')) + 1)

    # ---- forward

    def took_effect(self, s, a, by):
        s.r['id'] = a.body.get('id')
        self.mark(s, 'do', 'done', 'committed')

    def fail(self, s):
        self.r['abort'] = True
        self.mark(s, 'do', 'failed', 'failed')

    def gone(self, s):
        self.r['abort'] = True
        self.mark(s, 'do', 'gone', 'compensated', self.key(s, 'do' if s.undo['state'] == 'new' else 'undo'))

    async def look_up(self, s):
        seen, a = await self.get(s)
        if seen == 'committed':
            self.took_effect(s, a, 'GET')
        elif seen == 'reversed':
            self.gone(s)
        elif seen == 'never' and self.new_keys and not self.used_up(s, 'do') and not self.r.get('abort'):
            s.do['gen'] += 1
            del s.do['since']
            self.mark(s, 'do', 'idle')
        elif seen == 'never':
            self.fail(s)
        else:
            self.ask_later(s)
        return seen

    def stays_unknown(self, s):
        s.stuck = True

    def abandoned(self, s):
        return self.r.get('abort') and (s.reads or s.do['state'] != 'unknown')

    async def forward(self, s):
        asked = 0
        while s.do['state'] in ('new', 'idle', 'unknown') and not self.abandoned(s):
            if await self.may_post(s, 'do'):
                if self.abandoned(s):
                    return
                asked = 0
                meaning, a = await self.post(s, 'do')
                if meaning == 'ok' and (s.reads or 'id' in a.body):
                    self.took_effect(s, a, 'POST')
                elif meaning == 'refused':
                    self.fail(s)
                elif meaning == 'unknown' and self.ask_first and not s.reads and s.status != 'none':
                    if s.gate['get'] <= loop.now:
                        await self.look_up(s)
            elif s.reads or s.do['state'] != 'unknown':
                self.fail(s)
            elif s.status == 'none' or asked >= 3 and not self.patient:
                return self.stays_unknown(s)
            else:
                asked += await self.look_up(s) != 'again'

    # ---- backward

    def halt(self, why):
        if self.r['workflow'].get('after_failed_inverse') != 'go on':
            self.r['halted'] = True

    async def is_gone(self, s):
        seen, _ = await self.get(s)
        if seen == 'reversed':
            self.gone(s)
        else:
            self.ask_later(s)
        return seen

    async def confirm(self, s):
        while await self.is_gone(s) != 'reversed':
            pass

    async def backward(self, s):
        """Ends with the step gone, or stuck."""
        if s.tentative and s.status != 'none' and s.undo['state'] == 'new':
            await self.is_gone(s)
        asked = 0
        while s.open and s.inverse and s.undo['state'] != 'refused':
            if s.undo['state'] == 'accepted':
                if s.status != 'none':
                    await self.confirm(s)
                break
            can_ask = s.undo['state'] == 'unknown' and s.status != 'none'
            if can_ask and not asked:
                asked = 1
                await self.is_gone(s)
            elif not self.r.get('halted') and await self.may_post(s, 'undo') and not self.r.get('halted'):
                asked = 0
                meaning, _ = await self.post(s, 'undo')
                if meaning == 'ok':
                    s.polls = 0
                    self.mark(s, 'undo', 'accepted')
                elif meaning == 'refused':
                    self.halt('refused')
                    self.mark(s, 'undo', 'refused', 'failed')
            elif can_ask and asked < 4:
                asked += await self.is_gone(s) != 'again'
            else:
                break
        s.stuck = s.open
