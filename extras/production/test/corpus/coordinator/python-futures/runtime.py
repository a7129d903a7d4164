"""A small event loop on a virtual clock, JSON-RPC over stdio, and four stores."""
import json
import os
import sys
from collections import deque
from hashlib import sha256
from heapq import heappop, heappush


class Future:
    def __init__(self):
        self.done, self.value, self.waiters = False, None, []

    def set(self, value=None):
        """The first value stays."""
        if not self.done:
            self.done, self.value = True, value
            loop.ready.extend(self.waiters)

    def __await__(self):
        if not self.done:
            yield self
        return self.value


class Loop:
    def __init__(self):
        self.now, self.count = 0, 0
        self.ready, self.timers, self.calls = deque(), [], {}

    def spawn(self, coro):
        end = Future()
        self.ready.append((coro, end))
        return end

    async def all(self, coros):
        return [await f for f in [self.spawn(c) for c in coros]]

    def at(self, time):
        f = Future()
        if time <= self.now:
            f.set()
        else:
            self.count += 1
            heappush(self.timers, (time, self.count, f))
        return f

    def sleep(self, ms):
        return self.at(self.now + ms)

    def drain(self):
        while self.timers and self.timers[0][0] <= self.now:
            heappop(self.timers)[2].set()
        while self.ready:
            task = self.ready.popleft()
            try:
                task[0].send(None).waiters.append(task)
            except StopIteration as stop:
                task[1].set(stop.value)

    def send(self, **message):
        sys.stdout.buffer.write(json.dumps({'jsonrpc': '2.0', **message}).encode() + b'\n')
        sys.stdout.buffer.flush()

    def call(self, method, params):
        """Resolves to the result, or to {'failed': code}."""
        self.count += 1
        f = self.calls[self.count] = Future()
        self.send(id=self.count, method=method, params=params)
        return f

    def serve(self, handle):
        for line in sys.stdin.buffer:
            try:
                m = json.loads(line)
            except ValueError:
                continue
            method = m.get('method')
            if method is None:
                result = m.get('result')
                if not isinstance(result, dict):
                    result = {'failed': (m.get('error') or {}).get('code')}
                self.calls.pop(m.get('id'), Future()).set(result)
            else:
                try:
                    reply = {'result': handle(method, m.get('params') or {})}
                except Refusal as e:
                    reply = {'error': {'code': e.args[0], 'message': e.args[1]}}
                if 'id' in m:
                    self.send(id=m['id'], **reply)
                if method == 'shutdown':
                    break
            self.drain()
        os._exit(0)


class Refusal(Exception):
    """(code, message) of a JSON-RPC error."""


loop = Loop()


def read(path):
    try:
        with open(path, 'rb') as f:
            return f.read()
    except FileNotFoundError:
        return b''


def replace(path, data):
    with open(path + '.tmp', 'wb') as f:
        f.write(data)
    os.replace(path + '.tmp', path)


class Journal:
    """Appends each version of a record; the last one counts. A torn tail is cut off."""

    def __init__(self, folder):
        self.path = os.path.join(folder, 'journal')

    def encode(self, key, record):
        return json.dumps([key, record]).encode()

    def decode(self, line):
        return json.loads(line)

    def load(self):
        data = read(self.path)
        whole = data[:data.rfind(b'\n') + 1]
        self.file = open(self.path, 'ab')
        self.file.truncate(len(whole))
        return list(dict(filter(None, map(self.decode, whole.split(b'\n')[:-1]))).values())

    def put(self, key, record):
        self.file.write(self.encode(key, record) + b'\n')
        self.file.flush()


class Snapshot:
    """One file with everything, replaced atomically."""

    def __init__(self, folder):
        self.path, self.rows = os.path.join(folder, 'snapshot'), {}

    def load(self):
        rows = dict(json.loads(read(self.path) or b'[]'))
        self.rows = {k: json.dumps([k, r]) for k, r in rows.items()}
        return list(rows.values())

    def put(self, key, record):
        self.rows[key] = json.dumps([key, record])
        replace(self.path, ('[' + ','.join(self.rows.values()) + ']').encode())


class Files:
    """One file a record."""

    def __init__(self, folder):
        self.folder = folder

    def load(self):
        names = sorted(n for n in os.listdir(self.folder) if n.endswith('.rec'))
        return [json.loads(read(os.path.join(self.folder, n))) for n in names]

    def put(self, key, record):
        name = sha256(key.encode()).hexdigest() + '.rec'
        replace(os.path.join(self.folder, name), json.dumps(record).encode())


class Sqlite:
    def __init__(self, folder):
        import sqlite3
        self.db = sqlite3.connect(os.path.join(folder, 'state.db'), isolation_level=None)
        self.db.execute('pragma synchronous=off')
        self.db.execute('create table if not exists records (k text primary key, v text)')

    def load(self):
        return [json.loads(v) for v, in self.db.execute('select v from records')]

    def put(self, key, record):
        self.db.execute('replace into records values (?, ?)', (key, json.dumps(record)))
