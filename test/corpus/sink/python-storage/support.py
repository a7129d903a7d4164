"""Canonical JSON, the stores, and the wire."""
import json
import os
import sys
import threading

# Threads run one at a time: each holds TURN and gives it up only while it waits.
TURN = threading.RLock()


class Failure(Exception):
    def __init__(self, code, reason, kind=None):
        super().__init__(reason)
        self.code, self.reason = code, reason
        self.definite = kind == 'definite' if kind else code in (-32010, -32700, -32600, -32601, -32602)


def number(value):
    if value == 0:
        return '0'
    mantissa, _, exponent = repr(abs(float(value))).partition('e')
    whole, _, fraction = mantissa.partition('.')
    digits = (whole + fraction).lstrip('0')
    point = len(digits) - len(fraction) + int(exponent or 0)
    digits = digits.rstrip('0')
    if len(digits) <= point <= 21:
        text = digits.ljust(point, '0')
    elif 0 < point <= 21:
        text = digits[:point] + '.' + digits[point:]
    elif -6 < point <= 0:
        text = '0.' + '0' * -point + digits
    else:
        text = (digits[0] + '.' + digits[1:]).rstrip('.') + 'e%+d' % (point - 1)
    return '-' + text if value < 0 else text


def canonical(value):
    """RFC 8785, as bytes."""
    if isinstance(value, dict):
        names = sorted(value, key=lambda name: name.encode('utf-16-be', 'surrogatepass'))
        return b'{' + b','.join(canonical(n) + b':' + canonical(value[n]) for n in names) + b'}'
    if isinstance(value, list):
        return b'[' + b','.join(map(canonical, value)) + b']'
    if type(value) in (int, float):
        return number(value).encode()
    return json.dumps(value, ensure_ascii=False).encode('utf-8', 'backslashreplace')


def sync(path):
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def replace(path):
    """Puts the file with the suffix .new in the place of this one, for good."""
    sync(path + '.new')
    os.replace(path + '.new', path)
    sync(os.path.dirname(path))


class Journal:
    """One line for each change. Rows are keyed by tuples of texts."""

    def __init__(self, folder):
        self.path, self.rows = os.path.join(folder, 'journal'), {}
        self.file = open(self.path, 'a+b', buffering=0)
        sync(folder)
        self.file.seek(0)
        data = self.file.read()
        data = data[:data.rfind(b'\n') + 1]
        self.file.truncate(len(data))
        for line in data.split(b'\n')[:-1]:
            key, value = self.decode(line)
            self.rows[tuple(key)] = value

    def encode(self, key, value):
        return json.dumps([key, value]).encode()

    def decode(self, line):
        return json.loads(line)

    def put(self, key, value):
        self.rows[key] = value
        self.file.write(self.encode(key, value) + b'\n')
        os.fsync(self.file.fileno())

    def compact(self, rows):
        with open(self.path + '.new', 'wb') as file:
            file.writelines(self.encode(*row) + b'\n' for row in rows)
        replace(self.path)
        self.file = open(self.path, 'ab', buffering=0)


class Snapshot:
    def __init__(self, folder):
        self.path, self.rows = os.path.join(folder, 'snapshot'), {}
        if os.path.exists(self.path):
            with open(self.path) as file:
                self.rows = {tuple(key): value for key, value in json.load(file)}

    def put(self, key, value):
        self.rows[key] = value
        with open(self.path + '.new', 'w') as file:
            file.write(json.dumps(list(self.rows.items())))
        replace(self.path)


class Sqlite:
    def __init__(self, folder):
        import sqlite3
        self.db = sqlite3.connect(os.path.join(folder, 'sink.db'), isolation_level=None, check_same_thread=False)
        self.db.executescript('pragma synchronous=extra; create table if not exists row(k text primary key, v text)')
        self.rows = {tuple(json.loads(k)): json.loads(v) for k, v in self.db.execute('select k, v from row')}

    def put(self, key, value):
        self.rows[key] = value
        self.db.execute('replace into row values (?, ?)', (json.dumps(key), json.dumps(value)))


def spawn(work, *args):
    def run():
        with TURN:
            work(*args)
    threading.Thread(target=run, daemon=True).start()


class Wire:
    def __init__(self):
        self.count, self.waiting = 0, {}

    def send(self, **message):
        sys.stdout.write(json.dumps({'jsonrpc': '2.0', **message}) + '\n')
        sys.stdout.flush()

    def call(self, method, params):
        self.count += 1
        arrived, box = threading.Condition(TURN), []
        self.waiting[self.count] = arrived, box
        self.send(id=self.count, method=method, params=params)
        arrived.wait_for(lambda: box)
        error, result = box[0].get('error'), box[0].get('result')
        if error is not None or not isinstance(result, dict):
            error = error if isinstance(error, dict) else {}
            data = error.get('data')
            raise Failure(error.get('code'), 'NO_ANSWER', data.get('kind') if isinstance(data, dict) else None)
        return result

    def answer(self, target, message, started):
        started.set()
        name = 'on_' + str(message['method']).replace('.', '_')
        try:
            if not hasattr(target, name):
                raise Failure(-32601, 'NO_SUCH_METHOD')
            reply = {'result': getattr(target, name)(message.get('params') or {})}
        except Exception as error:
            failure = error if isinstance(error, Failure) else Failure(-32011, 'INTERNAL')
            data = {'kind': 'definite' if failure.definite else 'indefinite', 'reasonCode': failure.reason}
            reply = {'error': {'code': failure.code, 'message': repr(error), 'data': data}}
        if message.get('id') is not None:
            self.send(id=message['id'], **reply)
        if name == 'on_shutdown':
            os._exit(0)

    def serve(self, target):
        for line in sys.stdin.buffer:
            try:
                message = json.loads(line)
            except (ValueError, RecursionError):
                continue
            if not isinstance(message, dict):
                continue
            if message.get('method') is not None:
                started = threading.Event()
                spawn(self.answer, target, message, started)
                started.wait()
            elif isinstance(message.get('id'), int):
                with TURN:
                    if message['id'] in self.waiting:
                        arrived, box = self.waiting.pop(message['id'])
                        box.append(message)
                        arrived.notify()
        os._exit(0)
