"""Hooks on SQLite. The argument names the variant."""
import os, sqlite3, sys, time
from contextlib import closing
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib import parse

DONE, REFUSED, ABSENT, UNKNOWN = 200, 402, 410, 500
VARIANT = sys.argv[1]

def connect():
    path = os.path.join(os.environ["FINALITY_DATA_DIR"], "ledger.db")
    return closing(sqlite3.connect(path, timeout=10, isolation_level=None))

def one(db, sql, *values):
    rows = db.execute(sql, values).fetchall()
    return rows[0][0] if rows else None

def state_of(db, key):
    return one(db, "SELECT state FROM holds WHERE key = ?", key)

def give_back(db, key):
    for account, amount in db.execute("SELECT account, amount FROM holds WHERE key = ? AND state = 'held'", (key,)).fetchall():
        db.execute("UPDATE accounts SET available = available + ? WHERE name = ?", (amount, account))
        db.execute("UPDATE holds SET state = 'released' WHERE key = ?", (key,))

def begin(db):
    db.execute("BEGIN IMMEDIATE")
    for (key,) in db.execute("SELECT key FROM holds WHERE state = 'held' AND until < ?", (time.time(),)).fetchall():
        give_back(db, key)

def reserve(db, key, fields):
    try:
        account, amount = fields["act.account"], int(fields["act.amount"])
    except (KeyError, ValueError):
        return REFUSED
    if VARIANT == "float-cents":
        dollars = amount / 100
        amount = int(dollars * 100)
    life = timedelta(seconds=float(fields["seconds"]))
    seconds = life.seconds if VARIANT == "timedelta-seconds" else life.total_seconds()
    if VARIANT != "check-outside-transaction":
        begin(db)
    available = one(db, "SELECT available FROM accounts WHERE name = ?", account) or 0
    if VARIANT == "check-outside-transaction":
        begin(db)
    state = state_of(db, key)
    if state is None and 0 < amount <= available:
        db.execute("UPDATE accounts SET available = available - ? WHERE name = ?", (amount, account))
        db.execute("INSERT INTO holds VALUES (?, 'held', ?, ?, ?)", (key, account, amount, time.time() + seconds))
        state = "held"
    db.commit()
    return DONE if state in ("held", "posted") else REFUSED

def post(db, key, fields):
    begin(db)
    db.execute("UPDATE holds SET state = 'posted' WHERE key = ? AND state = 'held'", (key,))
    state = state_of(db, key)
    db.commit()
    return DONE if state == "posted" else REFUSED

def release(db, key, fields):
    begin(db)
    state = state_of(db, key)
    give_back(db, key)
    conflict = "REPLACE" if VARIANT == "insert-or-replace" else "IGNORE"
    db.execute(f"INSERT OR {conflict} INTO holds (key, state) VALUES (?, 'released')", (key,))
    if VARIANT == "missing-commit" and state is None:
        return DONE
    db.commit()
    return DONE

def lookup(db, key, fields):
    return DONE if state_of(db, key) == "posted" else ABSENT

class Hooks(BaseHTTPRequestHandler):
    def do_POST(self):
        fields = dict(parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        hook = {"/reserve": reserve, "/post": post, "/release": release, "/lookup": lookup}[self.path]
        try:
            with connect() as db:
                status = hook(db, fields["key"], fields)
        except sqlite3.Error:
            status = UNKNOWN
        self.send_response_only(status)
        self.end_headers()

with connect() as db:
    db.executescript("""PRAGMA journal_mode = WAL;
        CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, available INTEGER NOT NULL);
        CREATE TABLE IF NOT EXISTS holds (key TEXT PRIMARY KEY, state TEXT NOT NULL, account TEXT, amount INTEGER, until REAL);""")
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hooks).serve_forever()
