#!/usr/bin/env python3
"""A decision log: one write-once register for each composite, kept in SQLite.

    finality test log stdio:"python3 log.py"

It speaks JSON-RPC over stdin and stdout, one message a line; docs/extras/production/logs.md has the contract. To connect a store of your
own, replace the class Log. Three things matter: `cas` writes only if the register is empty, in one atomic operation; it
answers only once the decision is on disk; and if you do not know what happened, raise an error and say neither.
"""
import json
import os
import sqlite3
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

FOLDER = os.environ.get("FINALITY_DATA_DIR", ".")


class Refused(Exception):
    """Nothing was written, for certain."""


class Log:
    def __init__(self):
        self.lock = threading.Lock()
        self.db = sqlite3.connect(os.path.join(FOLDER, "decisions.db"), check_same_thread=False, isolation_level=None)
        # With FULL, a power cut can bring back the rollback journal, which then undoes a commit.
        self.db.execute("PRAGMA synchronous = EXTRA")
        # Text is compared byte by byte here. In MySQL use a binary collation.
        self.db.execute(
            "CREATE TABLE IF NOT EXISTS decisions (id TEXT, digest TEXT, value TEXT, writer TEXT, PRIMARY KEY (id, digest))"
        )

    def cas(self, key, value, writer, role):
        if role == "child" and value != "ABORT":
            raise Refused("a child may write ABORT only")
        with self.lock:
            written = self.db.execute(
                "INSERT INTO decisions VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", (*key, value, writer)
            )
            if written.rowcount == 1:
                return {"outcome": "won"}
            return {"outcome": "refused", "value": self.held(key)[0]}

    def read(self, key):
        with self.lock:
            held = self.held(key)
        return {"value": "EMPTY"} if held is None else {"value": held[0], "writer": held[1]}

    def held(self, key):
        return self.db.execute("SELECT value, writer FROM decisions WHERE id = ? AND digest = ?", key).fetchone()

    def remove(self, keys):
        with self.lock:
            self.db.executemany("DELETE FROM decisions WHERE id = ? AND digest = ?", keys)


def key_of(register):
    return register["compositeId"], register["compositeDigest"]


def answer(log, method, params):
    if method == "initialize":
        return {
            "protocolVersion": "0.1",
            "log": {"name": "my log", "version": "1"},
            "logId": "my-log",
            # keepsInFolder: all data is in FINALITY_DATA_DIR, so killing this process shows whether it is durable.
            "capabilities": {"keepsInFolder": True, "checksWriters": True},
        }
    if method == "log.cas":
        return log.cas(key_of(params), params["value"], params["writer"], params["role"])
    if method == "log.read":
        return log.read(key_of(params))
    if method == "log.remove":
        log.remove([key_of(each) for each in params["registers"]])
        return {}
    if method == "log.settings":
        return {"settings": [{"name": "synchronous", "value": "FULL"}]}
    if method == "shutdown":
        return {}
    raise LookupError(method)


def main():
    log = Log()
    writing = threading.Lock()

    def say(message):
        with writing:
            sys.stdout.write(json.dumps(message) + "\n")
            sys.stdout.flush()

    def handle(request):
        reply = {"jsonrpc": "2.0", "id": request["id"]}
        try:
            reply["result"] = answer(log, request["method"], request.get("params", {}))
        except LookupError as error:
            reply["error"] = {"code": -32601, "message": f"there is no method {error}"}
        except Refused as error:
            reply["error"] = {"code": -32010, "message": str(error)}
        except Exception as error:  # It may have been written: -32011 says so.
            reply["error"] = {"code": -32011, "message": str(error)}
        say(reply)
        if request["method"] == "shutdown":
            os._exit(0)

    with ThreadPoolExecutor(16) as workers:
        for line in sys.stdin.buffer:
            try:
                request = json.loads(line)
            except ValueError:
                continue
            if isinstance(request, dict) and "method" in request and "id" in request:
                workers.submit(handle, request)


if __name__ == "__main__":
    main()
