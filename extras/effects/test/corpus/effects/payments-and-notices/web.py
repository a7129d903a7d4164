"""What the Python programs share: a JSON server, a JSON client and a database connection."""
import json
import os
import sqlite3
import sys
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"


def connect():
    return sqlite3.connect(os.environ["DATABASE_FILE"], timeout=10)


def post(url, body, key=None):
    headers = {"content-type": "application/json"}
    if key:
        headers["idempotency-key"] = key
    request = urllib.request.Request(url, json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request, timeout=2) as response:
        return json.load(response)


def serve(routes):
    class Handler(BaseHTTPRequestHandler):
        def answer(self, status):
            self.send_response(status)
            self.send_header("content-type", "application/json")
            self.send_header("content-length", "2")
            self.end_headers()
            self.wfile.write(b"{}")

        def do_GET(self):
            self.answer(200)

        def do_POST(self):
            text = self.rfile.read(int(self.headers.get("content-length", 0)))
            try:
                status = routes[self.path](json.loads(text or "{}"))
            except Exception as error:
                print(repr(error), file=sys.stderr)
                status = 500
            self.answer(status)

    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
