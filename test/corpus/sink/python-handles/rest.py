"""Calls to the log and the provider over plain HTTP, each on a thread and a connection of its own."""
import json
import os
import threading
from collections import deque
from http.client import HTTPConnection, HTTPException
from urllib.parse import quote, urlsplit

from tasks import Future
from wire import DEFINITE, INDEFINITE, NO_VALUE, RpcError, Wire, as_object


def escape(text: str) -> str:
    return quote(text, safe="", errors="surrogatepass")


class RestClient:
    def __init__(self, wire: Wire, log_url: str, world_url: str) -> None:
        self.log, self.world = log_url.rstrip("/"), world_url.rstrip("/")
        self.finished: deque = deque()
        self.bell_out, self.bell_in = os.pipe()
        wire.readers[self.bell_out] = self.collect

    def collect(self) -> None:
        os.read(self.bell_out, 4096)
        while self.finished:
            reply, value = self.finished.popleft()
            reply.set(value)

    def route(self, method: str, params: dict) -> tuple[str, str, dict | None]:
        if method.startswith("log."):
            query = f"digest={escape(params['compositeDigest'])}"
            url = f"{self.log}/composites/{escape(params['compositeId'])}/decision?{query}"
            if method == "log.read":
                return "GET", url, None
            return "POST", url, {"value": params["value"], "writer": params["writer"]}
        if method == "world.release":
            return "DELETE", f"{self.world}/reservations/{escape(params['reservationId'])}", None
        if method == "world.lookup":
            return "GET", f"{self.world}/effects?idempotencyKey={escape(params['idempotencyKey'])}", None
        body = {name: value for name, value in params.items() if name != "idempotencyKey"}
        return "POST", self.world + ("/effects" if method == "world.post" else "/reservations"), body

    def exchange(self, reply: Future, verb: str, url: str, body: dict | None, key: str | None) -> None:
        parts = urlsplit(url)
        headers = {"Idempotency-Key": key} if key and verb != "GET" else {}
        data = None
        if body is not None:
            headers["Content-Type"] = "application/json"
            data = json.dumps(body, ensure_ascii=False, separators=(",", ":")).encode("utf-8", "backslashreplace")
        connection = HTTPConnection(parts.netloc)
        try:
            connection.request(verb, parts.path + ("?" + parts.query if parts.query else ""), data, headers)
            response = connection.getresponse()
            text = response.read()
            value = response.status, as_object(json.loads(text)) if response.status < 300 else {}
        except (OSError, HTTPException, ValueError):
            value = 0, {}
        connection.close()
        self.finished.append((reply, value))
        os.write(self.bell_in, b".")

    async def call(self, method: str, params: dict) -> dict:
        reply = Future()
        arguments = (reply, *self.route(method, params), params.get("idempotencyKey"))
        threading.Thread(target=self.exchange, args=arguments, daemon=True).start()
        status, body = await reply
        if status in (200, 201):
            return body
        if status == 402:
            return {"accepted": False, "final": True}
        if (method, status) == ("world.lookup", 404):
            return {"found": False}
        if (method, status) == ("log.cas", 409):
            raise RpcError(NO_VALUE, "CALL_FAILED")
        raise RpcError(DEFINITE if status in (400, 503) else INDEFINITE, "CALL_FAILED")
