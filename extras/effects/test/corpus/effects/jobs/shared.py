"""Model-written. What the Python programs of this folder have in common."""
import json
import os
import sys
import time
import urllib.error
import urllib.request
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("REPAIRED") == "1"
ROLE = sys.argv[1]


def provider(path, body, key=None):
    """Says whether the provider accepted the request, and raises when a later attempt may succeed."""
    headers = {"content-type": "application/json", **({"idempotency-key": key} if key else {})}
    request = urllib.request.Request(os.environ["PROVIDER_URL"] + path, json.dumps(body).encode(), headers)
    try:
        with urllib.request.urlopen(request, timeout=30) as response:
            response.read()
        return True
    except urllib.error.HTTPError as error:
        if error.code >= 500 or error.code in (408, 409, 429):
            raise
        return False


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
            try:
                routes[self.path](json.loads(self.rfile.read(int(self.headers["content-length"]))))
            except Exception as error:
                print(error, file=sys.stderr)
                return self.answer(500)
            self.answer(200)

    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()


def every(seconds, task):
    """Runs the task now, and again that many seconds after each run has ended."""
    while True:
        try:
            task()
        except Exception as error:
            print(error, file=sys.stderr)
        time.sleep(seconds)


def sqlite(schema):
    import sqlite3

    def connect():
        return closing(sqlite3.connect(os.environ["DATABASE_FILE"], timeout=30, isolation_level=None))

    def sql(text, *values):
        with connect() as connection:
            return connection.execute(text, values).fetchall()

    with connect() as connection:
        connection.executescript(schema)
    return sql


def postgres(schema):
    import psycopg2

    def sql(text, *values):
        with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as connection, connection:
            cursor = connection.cursor()
            cursor.execute(text, values)
            return cursor.fetchall() if cursor.description else []

    sql("select pg_advisory_xact_lock(1); " + schema)
    return sql
