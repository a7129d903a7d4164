"""A small event loop (virtual or real clock), an HTTP client, JSON-RPC over stdio, and four stores."""
import json
import os
import select
import socket
import sys
import time
from collections import deque
from hashlib import sha256


class Future:
    def __init__(self):
        self.done, self.value, self.waiters = False, None, []

    def set(self, value=None):
        if not self.done:
            self.done, self.value = True, value
            loop.ready.extend(self.waiters)

    def __await__(self):
        if not self.done:
            yield self
        return self.value


class Scope:
    """The tasks of one run of a saga. None of them goes on once it is dead."""
    dead = False


class Refusal(Exception):
    """(code, message) of a JSON-RPC error."""


class Answer:
    """An HTTP answer; status 0 stands for none."""

    def __init__(self, status=0, headers=None, body=b''):
        self.status = status
        try:
            self.body = json.loads(body)
        except ValueError:
            self.body = None
        if not isinstance(self.body, dict):
            self.body = {}
        try:
            self.retry_after = int(float((headers or {}).get('retry-after', 0)) * 1000)
        except ValueError:
            self.retry_after = 0


def parse(data, closed):
    """The answer in data, or None while it is not whole."""
    head, gap, body = data.partition(b'\r\n\r\n')
    if not gap:
        return None
    first, *lines = head.decode('latin-1').split('\r\n')
    headers = {k.lower(): v.strip() for k, _, v in (x.partition(':') for x in lines)}
    if 'chunked' in headers.get('transfer-encoding', ''):
        rest, body = body, b''
        while True:
            size, gap, rest = rest.partition(b'\r\n')
            if not gap:
                return None
            size = int(size.split(b';')[0], 16)
            if not size:
                break
            body, rest = body + rest[:size], rest[size + 2:]
    elif 'content-length' in headers:
        if len(body) < int(headers['content-length']):
            return None
    elif not closed:
        return None
    return Answer(int(first.split()[1]), headers, body)


def quote(name):
    return ''.join(chr(b) if b < 128 and (chr(b).isalnum() or chr(b) in '-_.~') else '%%%02X' % b
                   for b in name.encode('utf-8', 'surrogatepass'))


class Loop:
    def __init__(self):
        self.virtual, self.clock, self.scope = True, 0, None
        self.ready, self.timers, self.sockets, self.advances = deque(), [], {}, []

    @property
    def now(self):
        return self.clock if self.virtual else time.time() * 1000

    def spawn(self, coro, scope=None):
        end = Future()
        self.ready.append((coro, end, scope or self.scope))
        return end

    async def all(self, coros):
        return [await f for f in [self.spawn(c) for c in coros]]

    def at(self, when):
        f = Future()
        if when <= self.now:
            f.set()
        else:
            self.timers.append((when, f, self.scope))
        return f

    def drain(self):
        now = self.now
        for when, f, _ in self.timers:
            if when <= now:
                f.set()
        while self.ready:
            coro, end, self.scope = task = self.ready.popleft()
            if self.scope.dead:
                coro.close()
                continue
            try:
                coro.send(None).waiters.append(task)
            except StopIteration as stop:
                end.set(stop.value)
        self.timers = [t for t in self.timers if not t[1].done and not t[2].dead]

    def http(self, method, url, key=None, body=None):
        host, _, path = url.split('://', 1)[1].partition('/')
        name, _, port = host.rpartition(':')
        data = b'' if body is None else json.dumps(body).encode()
        head = f'{method} /{path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n'
        if key:
            head += f'Idempotency-Key: {key}\r\nContent-Type: application/json\r\nContent-Length: {len(data)}\r\n'
        f = Future()
        try:
            s = socket.create_connection((name.strip('[]').encode(), int(port)))
            s.sendall(head.encode() + b'\r\n' + data)
            self.sockets[s] = [b'', f]
        except OSError:
            f.set(Answer())
        return f

    def receive(self, s):
        call = self.sockets[s]
        try:
            more = s.recv(65536)
            call[0] += more
            answer = parse(call[0], not more)
        except (OSError, ValueError, IndexError):
            more, answer = b'', None
        if answer or not more:
            del self.sockets[s]
            s.close()
            call[1].set(answer or Answer())

    def reply(self, id, **reply):
        sys.stdout.buffer.write(json.dumps({'jsonrpc': '2.0', 'id': id, **reply}).encode() + b'\n')
        sys.stdout.buffer.flush()

    def request(self, line, handle):
        try:
            m = json.loads(line)
            id, method, p = m['id'], m['method'], m.get('params') or {}
        except (ValueError, KeyError, TypeError):
            return
        if method == 'shutdown':
            self.reply(id, result={})
            os._exit(0)
        if method == 'clock.advance' and self.virtual:
            self.clock += p['ms']
            return self.advances.append(id)
        try:
            result = handle(method, p, id)
        except Refusal as e:
            return self.reply(id, error={'code': e.args[0], 'message': e.args[1]})
        if result is not None:
            self.reply(id, result=result)

    def serve(self, handle):
        pending = b''
        while True:
            self.drain()
            due = min((t[0] for t in self.timers), default=None)
            while self.advances and not self.sockets:
                self.reply(self.advances.pop(0), result={'now': self.now, **({} if due is None else {'next': due})})
            wait = None if self.virtual or due is None else min(max(due - self.now, 0) / 1000, 60)
            for s in select.select([*self.sockets, 0], [], [], wait)[0]:
                if s != 0:
                    self.receive(s)
                    continue
                more = os.read(0, 1 << 16)
                if not more:
                    os._exit(0)
                *lines, pending = (pending + more).split(b'\n')
                for line in lines:
                    self.drain()
                    self.request(line, handle)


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
