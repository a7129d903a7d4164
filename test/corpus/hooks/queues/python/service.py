"""The wallet service: a JSON API on PORT. It also starts the worker, and keeps it running.
It needs PostgreSQL at BOOKS_URL, and Redis at QUEUE_URL."""
import json
import logging
import os
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import psycopg2

import cached_wallet
import jobs
import wallet
from variant import DESIGN, VARIANT

holds = cached_wallet if VARIANT == "lookup-cache" else wallet


def capture(key):
    outcome = holds.capture(key)
    if outcome == "done" and DESIGN == "row-locks":
        jobs.enqueue_settlement(key)
    return outcome


def with_outcome(operation):
    return lambda **body: {"outcome": operation(**body)}


ROUTES = {
    "/open": with_outcome(wallet.open_account),
    "/topup": with_outcome(wallet.top_up),
    "/balance": wallet.statement,
    "/reserve": with_outcome(holds.reserve),
    "/capture": with_outcome(capture),
    "/release": with_outcome(holds.release),
    "/lookup": with_outcome(holds.lookup),
}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path not in ROUTES:
            return self.reply(404, {"error": "no such route"})
        try:
            status, result = 200, ROUTES[self.path](**json.loads(body))
        except Exception as error:
            status, result = 503, {"error": str(error)}
        self.reply(status, result)

    def reply(self, status, result):
        data = json.dumps(result).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_):
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 128


def keep_worker_running():
    while True:
        subprocess.run([sys.executable, Path(__file__).with_name("worker.py")])
        time.sleep(1)


def main():
    if VARIANT == "boot-purges-marks":
        try:
            wallet.delete_released()  # BUG: these rows are what stops a late reserve.
        except psycopg2.Error as error:
            logging.warning("no cleanup: %s", error)
    for task in (keep_worker_running, jobs.enqueue_sweeps_forever):
        threading.Thread(target=task, daemon=True).start()
    Server(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()


main()
