"""Serial stdio hooks with their own books in SQLite: books.py [release-forgets-commit]. Holds never expire."""
import os
import sqlite3
import sys

from wire import serve_stdio

db = sqlite3.connect(os.path.join(os.environ["FINALITY_DATA_DIR"], "books.db"))
db.execute("pragma journal_mode = wal")
db.execute("pragma synchronous = full")
db.execute("create table if not exists entries (key text primary key, state text, act text)")


def state(f):
    row = db.execute("select state from entries where key = ?", (f["key"],)).fetchone()
    return row and row[0]


def reserve(f):
    with db:
        db.execute("insert or ignore into entries values (?, 'held', ?)", (f["key"], f["act"]))
    return {"held": "done hold-" + f["key"], "released": "refused"}.get(state(f), "unknown")


def post(f):
    with db:
        db.execute("update entries set state = 'paid' where key = ? and state = 'held'", (f["key"],))
    return "done entry-" + f["key"] if state(f) == "paid" else "refused"


def release(f):
    db.execute("insert or ignore into entries values (?, 'released', ?)", (f["key"], f["act"]))
    db.execute("update entries set state = 'released' where key = ? and state = 'held'", (f["key"],))
    if "release-forgets-commit" not in sys.argv:
        db.commit()
    return "done" if state(f) == "released" else "unknown"


def lookup(f):
    return "done entry-" + f["key"] if state(f) == "paid" else "absent"


serve_stdio({"reserve": reserve, "post": post, "release": release, "lookup": lookup}, threaded=False)
