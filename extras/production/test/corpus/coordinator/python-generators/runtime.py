"""JSON-RPC in both directions on stdio, with a virtual clock, in one thread.

A task is a generator. It yields (method, params) and gets a Reply, a time and
sleeps until then, or a list, in which it waits until it is woken.
"""
from __future__ import annotations

import json
import os
import sys


class Reply:
    """`result` is empty if the answer was an error."""

    def __init__(self, message: dict) -> None:
        result, error = message.get("result"), message.get("error")
        self.result: dict = result if isinstance(result, dict) else {}
        self.code: int | None = error.get("code") if isinstance(error, dict) else None


class Loop:
    def __init__(self) -> None:
        self.now = 0
        self.count = 0
        self.ready: list[tuple[object, Reply | None]] = []
        self.timers: list[tuple[int, object]] = []
        self.calls: dict[int, object] = {}

    def write(self, **members: object) -> None:
        data = json.dumps({"jsonrpc": "2.0", **members}).encode() + b"\n"
        while data:
            data = data[os.write(1, data):]

    def spawn(self, task: object) -> None:
        self.ready.append((task, None))

    def wake(self, waiting: list) -> None:
        self.ready += [(task, None) for task in waiting]
        waiting.clear()

    def drain(self) -> None:
        while self.ready:
            task, value = self.ready.pop(0)
            try:
                want = task.send(value)
            except StopIteration:
                continue
            if isinstance(want, tuple):
                self.count += 1
                self.calls[self.count] = task
                self.write(id=self.count, method=want[0], params=want[1])
            elif isinstance(want, list):
                want.append(task)
            elif want <= self.now:
                self.spawn(task)
            else:
                self.timers.append((want, task))

    def advance(self, ms: int) -> None:
        self.now += ms
        for _, task in sorted((t for t in self.timers if t[0] <= self.now), key=lambda t: t[0]):
            self.spawn(task)
        self.timers = [t for t in self.timers if t[0] > self.now]
        self.drain()

    def serve(self, server: object) -> None:
        for line in sys.stdin.buffer:
            try:
                message = json.loads(line)
            except ValueError:
                continue
            if not isinstance(message, dict):
                continue
            ident = message.get("id")
            if "method" in message:
                self.write(id=ident, **server.request(message["method"], message.get("params") or {}))
                if message["method"] == "shutdown":
                    return
            elif ident in self.calls:
                self.ready.append((self.calls.pop(ident), Reply(message)))
            self.drain()
