"""Routing, storage and outgoing calls for the twenty services.

Start one with `python3 NN/app.py`, as a single process. Bodies and answers are
JSON. GET /health answers 200. A missing field gives 400, an unknown record 404,
an unhandled provider error 502, and any other error 500.
"""
import http.client
import json
import os
import sqlite3
import threading
import time
import traceback
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import unquote, urlsplit

_routes = []
_locks = {}


class Refuse(Exception):
    """Refuse(status, message) ends a request."""


class ProviderError(Exception):
    def __init__(self, status=None):
        super().__init__(f"provider: {status or 'no answer'}")
        self.status = status


class Body(dict):
    def __missing__(self, field):
        raise Refuse(400, f"{field} is required")


def lock(name):
    return _locks.setdefault(str(name), threading.RLock())


def data_path(name):
    os.makedirs(os.environ["DATA_DIR"], exist_ok=True)
    return os.path.join(os.environ["DATA_DIR"], name)


def call(path, body=None, key=None):
    """POST the body to the provider, or GET if there is none."""
    url = urlsplit(os.environ["API_URL"])
    headers = {"Content-Type": "application/json"}
    if key is not None:
        headers["Idempotency-Key"] = str(key)
    method, data = ("GET", None) if body is None else ("POST", json.dumps(body).encode())
    conn = http.client.HTTPConnection(url.netloc, timeout=10)
    try:
        conn.request(method, url.path.rstrip("/") + path, data, headers)
        reply = conn.getresponse()
        text = reply.read()
        if reply.status >= 300:
            raise ProviderError(reply.status)
        return json.loads(text or "{}")
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise ProviderError() from error
    finally:
        conn.close()


class Database:
    """A statement commits by itself, unless it is inside `with db.tx()`."""

    def __init__(self, **tables):
        self.local = threading.local()
        self.tables = tables
        for name, columns in tables.items():
            self.run(f"CREATE TABLE IF NOT EXISTS {name} ({columns})")
        route("GET /records")(self.records)

    def records(self, body):
        return {name: self.run(f"SELECT * FROM {name} ORDER BY 1") for name in self.tables}

    @contextmanager
    def tx(self):
        conn = self.local.conn = self.connect()
        try:
            self.run(self.begin)
            yield
            self.run("COMMIT")
        finally:
            self.local.conn = None
            conn.close()

    def run(self, sql, *args):
        current = getattr(self.local, "conn", None)
        conn = current or self.connect()
        try:
            cursor = conn.cursor()
            cursor.execute(sql.replace("?", self.mark), args)
            if not cursor.description:
                return []
            names = [column[0] for column in cursor.description]
            return [dict(zip(names, row)) for row in cursor.fetchall()]
        finally:
            if not current:
                conn.close()

    def add(self, table, **row):
        """Insert a row. False if its primary key is already there."""
        marks = ", ".join("?" * len(row))
        sql = f"INSERT INTO {table} ({', '.join(row)}) VALUES ({marks})"
        return bool(self.run(sql + " ON CONFLICT DO NOTHING RETURNING id", *row.values()))

    def find(self, table, id):
        rows = self.run(f"SELECT * FROM {table} WHERE id = ?", str(id))
        return rows[0] if rows else None

    def get(self, table, id):
        row = self.find(table, id)
        if not row:
            raise Refuse(404, "not found")
        return row

    def set(self, table, id, **values):
        columns = ", ".join(f"{name} = ?" for name in values)
        self.run(f"UPDATE {table} SET {columns} WHERE id = ?", *values.values(), str(id))

    def adjust(self, table, id, column, by):
        self.run(f"UPDATE {table} SET {column} = {column} + ? WHERE id = ?", by, str(id))


class Postgres(Database):
    mark, begin = "%s", "BEGIN"

    def connect(self):
        import psycopg2

        conn = psycopg2.connect(os.environ["DATABASE_URL"])
        conn.autocommit = True
        return conn


class SQLite(Database):
    mark, begin = "?", "BEGIN IMMEDIATE"

    def connect(self):
        return sqlite3.connect(data_path("app.db"), timeout=30, isolation_level=None)


def route(spec):
    def register(handler):
        method, path = spec.split()
        _routes.append((method, path.split("/"), handler))
        return handler

    return register


def every(seconds, job):
    def loop():
        while True:
            time.sleep(seconds)
            try:
                job()
            except Exception:
                traceback.print_exc()

    threading.Thread(target=loop, daemon=True).start()


class Handler(BaseHTTPRequestHandler):
    def dispatch(self):
        text = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        try:
            body = json.loads(text or "{}", object_hook=Body)
        except ValueError:
            raise Refuse(400, "invalid JSON")
        parts = [unquote(part) for part in urlsplit(self.path).path.split("/")]
        for method, pattern, handler in _routes:
            pairs = list(zip(pattern, parts))
            if method == self.command and len(pattern) == len(parts):
                if all(want in (":id", got) for want, got in pairs):
                    return handler(body, *[got for want, got in pairs if want == ":id"])
        raise Refuse(404, "no such route")

    def answer(self):
        try:
            status, result = 200, self.dispatch()
        except Refuse as error:
            status, result = error.args[0], {"error": error.args[1]}
        except ProviderError as error:
            status, result = 502, {"error": str(error)}
        except Exception:
            traceback.print_exc()
            status, result = 500, {"error": "internal error"}
        data = json.dumps({"ok": True} if result is None else result).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = answer


class Server(ThreadingHTTPServer):
    request_queue_size = 128


def serve():
    route("GET /health")(lambda body: None)
    Server(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
