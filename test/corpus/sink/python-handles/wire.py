"""JSON-RPC in both directions over stdin and stdout."""
from __future__ import annotations

import json
import os
import select
import sys
from collections.abc import Callable

from tasks import Future, run_ready, spawn

DEFINITE, INDEFINITE, NO_REPLY, NO_VALUE = -32010, -32011, -32020, -32021
DEFINITE_CODES = (DEFINITE, -32700, -32600, -32601, -32602)


class RpcError(Exception):
    def __init__(self, code: object, reason: str, kind: object = None) -> None:
        super().__init__(reason)
        self.code, self.reason = code, reason
        self.definite = code in DEFINITE_CODES if kind is None else kind == "definite"

    def member(self) -> dict:
        data = {"kind": "definite" if self.definite else "indefinite", "reasonCode": self.reason}
        return {"code": self.code, "message": self.reason, "data": data}


def as_object(value: object) -> dict:
    return value if isinstance(value, dict) else {}


class Wire:
    def __init__(self) -> None:
        self.buffer = b""
        self.last_id = 0
        self.open: dict[int, Future] = {}
        self.readers: dict[int, Callable[[], None]] = {0: self.read}

    def send(self, **members: object) -> None:
        text = json.dumps({"jsonrpc": "2.0", **members}, ensure_ascii=False, separators=(",", ":"))
        text = text.replace("\u2028", "\\u2028").replace("\u2029", "\\u2029")
        sys.stdout.buffer.write(text.encode("utf-8", "backslashreplace") + b"\n")
        sys.stdout.buffer.flush()

    async def call(self, method: str, params: dict) -> dict:
        self.last_id += 1
        reply = self.open[self.last_id] = Future()
        self.send(id=self.last_id, method=method, params=params)
        message = await reply
        if message.get("error") is not None:
            error = as_object(message["error"])
            raise RpcError(error.get("code"), "CALL_FAILED", as_object(error.get("data")).get("kind"))
        return as_object(message.get("result"))

    def serve(self, sink: object) -> None:
        self.sink = sink
        while True:
            for descriptor in select.select(list(self.readers), [], [], sink.idle_seconds())[0]:
                self.readers[descriptor]()
            sink.tick()
            run_ready()

    def read(self) -> None:
        chunk = os.read(0, 1 << 16)
        if not chunk:
            os._exit(0)
        for line in self.lines(chunk):
            self.receive(line)
            run_ready()

    def lines(self, chunk: bytes) -> list[bytes]:
        *whole, self.buffer = (self.buffer + chunk).split(b"\n")
        return whole

    def receive(self, line: bytes) -> None:
        try:
            message = as_object(json.loads(line.decode("utf-8")))
        except (ValueError, RecursionError):
            return
        if message.get("method") is not None:
            spawn(self.answer(message))
        elif ("result" in message or "error" in message) and type(message.get("id")) in (int, float):
            self.open.pop(message["id"], Future()).set(message)

    async def answer(self, request: dict) -> None:
        try:
            reply = {"result": await self.sink.handle(str(request["method"]), as_object(request.get("params")))}
        except RpcError as error:
            reply = {"error": error.member()}
        except Exception as error:
            print(f"{request['method']}: {error!r}", file=sys.stderr)
            reply = {"error": RpcError(INDEFINITE, "INTERNAL").member()}
        if request.get("id") is not None:
            self.send(id=request["id"], **reply)
        if request["method"] == "shutdown":
            os._exit(0)
        self.sink.tick()
