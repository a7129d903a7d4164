"""One thread that serves stdio, HTTP calls and virtual timers.

A task is a generator. It yields a Call (and gets a Reply), a time (and sleeps
until then), or None (and waits until another task of its saga has ended).
"""
from __future__ import annotations

import _socket
import json
import os
import select

PLAIN = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.~"


def quote(text: str) -> str:
    return "".join(chr(b) if b in PLAIN else "%%%02X" % b for b in text.encode("utf-8", "replace"))


class Call:
    def __init__(self, method: str, url: str, key: str | None = None, body: dict | None = None) -> None:
        self.method, self.url, self.key, self.body = method, url, key, body

    def send(self) -> _socket.socket:
        authority, _, path = self.url.split("://", 1)[1].partition("/")
        host, _, port = authority.rpartition(":")
        data = b"" if self.body is None else json.dumps(self.body).encode()
        head = f"{self.method} /{path} HTTP/1.1\r\nHost: {authority}\r\nConnection: close\r\n"
        if self.key is not None:
            head += f"Idempotency-Key: {self.key}\r\n"
        if self.body is not None:
            head += f"Content-Type: application/json\r\nContent-Length: {len(data)}\r\n"
        sock = _socket.socket()
        try:
            sock.connect((host.encode(), int(port)))
            sock.sendall(head.encode() + b"\r\n" + data)
        except OSError:
            sock.close()
            raise
        return sock


class Reply:
    """Status 0 stands for a connection that broke."""

    def __init__(self, status: int = 0, body: dict | None = None, retry_ms: int = 0) -> None:
        self.status, self.body, self.retry_ms = status, body or {}, retry_ms


def parse(raw: bytes, closed: bool) -> Reply | None:
    """The reply, or None while it is incomplete."""
    head, found, rest = raw.partition(b"\r\n\r\n")
    if not found:
        return None
    lines = head.decode("latin-1").split("\r\n")
    fields = {k.lower(): v.strip() for k, _, v in (line.partition(":") for line in lines[1:])}
    if "chunked" in fields.get("transfer-encoding", ""):
        data = b""
        while True:
            size, found, rest = rest.partition(b"\r\n")
            if not found:
                return None
            count = int(size.split(b";")[0], 16)
            if count == 0:
                break
            data, rest = data + rest[:count], rest[count + 2:]
    elif "content-length" in fields:
        if len(rest) < int(fields["content-length"]):
            return None
        data = rest
    elif closed:
        data = rest
    else:
        return None
    status = int(lines[0].split()[1])
    try:
        body = json.loads(data)
    except ValueError:
        body = None
    if not isinstance(body, dict):
        if status in (200, 404, 409):
            return Reply()
        body = {}
    wait = fields.get("retry-after", "")
    return Reply(status, body, int(wait) * 1000 if wait.isdigit() else 0)


class Task:
    def __init__(self, owner: object, steps: object) -> None:
        self.owner, self.steps, self.alive = owner, steps, True


class Loop:
    def __init__(self) -> None:
        self.now = 0
        self.ready: list[tuple[Task, Reply | None]] = []
        self.timers: list[tuple[int, Task]] = []
        self.parked: list[Task] = []
        self.tasks: set[Task] = set()
        self.calls: dict[int, list] = {}
        self.advances: list[object] = []

    def spawn(self, owner: object, steps: object) -> None:
        task = Task(owner, steps)
        self.tasks.add(task)
        self.ready.append((task, None))

    def cancel(self, owner: object) -> None:
        for task in [t for t in self.tasks if t.owner is owner]:
            task.alive = False
            self.tasks.discard(task)
        self.timers = [(at, t) for at, t in self.timers if t.alive]
        self.parked = [t for t in self.parked if t.alive]

    def fire(self) -> None:
        due = sorted((x for x in self.timers if x[0] <= self.now), key=lambda x: x[0])
        self.timers = [x for x in self.timers if x[0] > self.now]
        self.ready += [(task, None) for _, task in due]

    def drain(self) -> None:
        while self.ready:
            task, value = self.ready.pop(0)
            if not task.alive:
                continue
            try:
                want = task.steps.send(value)
            except StopIteration:
                self.tasks.discard(task)
                self.ready += [(t, None) for t in self.parked if t.owner is task.owner]
                self.parked = [t for t in self.parked if t.owner is not task.owner]
                continue
            if want is None:
                self.parked.append(task)
            elif isinstance(want, Call):
                try:
                    sock = want.send()
                    self.calls[sock.fileno()] = [sock, task, b""]
                except OSError:
                    self.ready.append((task, Reply()))
            elif want <= self.now:
                self.ready.append((task, None))
            else:
                self.timers.append((want, task))

    def receive(self, fd: int) -> None:
        entry = self.calls[fd]
        try:
            data = entry[0].recv(65536)
        except OSError:
            data = b""
        entry[2] += data
        reply = parse(entry[2], not data)
        if reply or not data:
            del self.calls[fd]
            entry[0].close()
            self.ready.append((entry[1], reply or Reply()))

    def write(self, ident: object, **members: object) -> None:
        data = json.dumps({"jsonrpc": "2.0", "id": ident, **members}).encode() + b"\n"
        while data:
            data = data[os.write(1, data):]

    def serve(self, engine: object) -> None:
        buffer = b""
        while True:
            for fd in select.select([0, *self.calls], [], [])[0]:
                if fd:
                    self.receive(fd)
                    continue
                data = os.read(0, 1 << 16)
                if not data:
                    return
                *lines, buffer = (buffer + data).split(b"\n")
                for line in lines:
                    try:
                        message = json.loads(line)
                    except ValueError:
                        continue
                    if isinstance(message, dict) and "method" in message:
                        engine.request(message.get("id"), message["method"], message.get("params") or {})
            self.drain()
            while self.advances and not self.calls:
                times = [at for at, _ in self.timers] + engine.deadlines()
                result = {"now": self.now, "next": min(times)} if times else {"now": self.now}
                self.write(self.advances.pop(0), result=result)
