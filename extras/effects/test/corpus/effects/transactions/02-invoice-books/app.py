import json
import os
import sys
import threading
import time
import uuid
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2
from psycopg2.extensions import TRANSACTION_STATUS_INERROR
from psycopg2.pool import ThreadedConnectionPool

REPAIRED = os.environ.get("TWIN") == "repaired"
POOLS = {
    name: ThreadedConnectionPool(2, 16, os.environ[f"{name.upper()}_URL"], connect_timeout=5, options="-c lock_timeout=4000")
    for name in ("sales", "books")
}


def warn(error):
    print(repr(error), file=sys.stderr, flush=True)


@contextmanager
def borrowed(name, autocommit=False):
    connection = POOLS[name].getconn()
    clean = False
    try:
        connection.autocommit = autocommit
        yield connection
        clean = connection.status == psycopg2.extensions.STATUS_READY
    finally:
        POOLS[name].putconn(connection, close=not clean)


def run(connection, sql, *values):
    cursor = connection.cursor()
    cursor.execute(sql, values)
    return cursor


def decide(xid, outcome):
    """The first outcome that is written stands."""
    with borrowed("sales", True) as log:
        sql = "INSERT INTO xa_log VALUES (%s, %s) ON CONFLICT (xid) DO UPDATE SET xid = excluded.xid RETURNING outcome"
        return run(log, sql, xid, outcome).fetchone()[0]


def commit(xid, branches):
    failure = None
    try:
        for branch in branches:
            if REPAIRED and branch.get_transaction_status() == TRANSACTION_STATUS_INERROR:
                raise psycopg2.InternalError("the branch has failed")
            branch.tpc_prepare()
    except psycopg2.Error as error:
        failure = error
    outcome = decide(xid, "abort" if failure else "commit")
    for branch in branches:
        try:
            if outcome == "commit":
                branch.tpc_commit()
            else:
                branch.tpc_rollback()
        except psycopg2.Error as error:
            warn(error)  # Recovery ends what is still prepared.
    if outcome != "commit":
        raise failure or TimeoutError("recovery came first")


def issue(invoice):
    xid = uuid.uuid4().hex
    values = invoice["id"], invoice["customer"], invoice["amount"]
    with borrowed("sales") as sales, borrowed("books") as books:
        sales.tpc_begin(f"{xid}.sales")
        if not run(sales, "INSERT INTO invoices VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", *values).rowcount:
            return 200
        books.tpc_begin(f"{xid}.books")
        run(books, "INSERT INTO receivables VALUES (%s, %s, %s)", *values)
        try:
            run(books, "UPDATE customers SET last_invoiced_at = now() WHERE id = %s", invoice["customer"])
        except psycopg2.Error as error:
            warn(error)  # Only a report reads this date.
        commit(xid, [sales, books])
    return 201


def recover():
    old = "SELECT gid FROM pg_prepared_xacts WHERE database = current_database() AND prepared < now() - interval '5 seconds'"
    while True:
        for name in POOLS:
            try:
                with borrowed(name, True) as connection:
                    for (gid,) in run(connection, old).fetchall():
                        verb = "COMMIT" if decide(gid.split(".")[0], "abort") == "commit" else "ROLLBACK"
                        run(connection, verb + " PREPARED %s", gid)
            except Exception as error:
                warn(error)
        time.sleep(2)


class Handler(BaseHTTPRequestHandler):
    def answer(self, status):
        self.send_response(status)
        self.send_header("content-type", "application/json")
        self.send_header("content-length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    def do_GET(self):
        self.answer(200 if self.path == "/health" else 404)

    def do_POST(self):
        try:
            body = json.loads(self.rfile.read(int(self.headers["content-length"])))
            status = issue(body) if self.path == "/invoices" else 404
        except Exception as error:
            warn(error)
            status = 503
        self.answer(status)


threading.Thread(target=recover, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
