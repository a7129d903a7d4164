"""Hooks over stdio on a wallet in SQLite: `wallet.py serve [FAULT]`, and `wallet.py reconcile`."""
import os
import sqlite3
import sys
from urllib.parse import parse_qsl

db = sqlite3.connect(os.environ["FINALITY_DATA_DIR"] + "/wallet.db")
db.executescript("""
    PRAGMA synchronous = OFF;
    CREATE TABLE IF NOT EXISTS records (key PRIMARY KEY, state, amount);
    CREATE TABLE IF NOT EXISTS totals AS SELECT column1 state, 0 total FROM (VALUES ('held'), ('paid'), ('refunded'));
""")
STEPS = {"reserve": (None, "held"), "post": ("held", "paid"), "release": ("held", "gone"), "reverse": (None, "refunded")}


def answer(hook, key, amount):
    (state,) = db.execute("SELECT state FROM records WHERE key = ?", [key]).fetchone() or [None]
    if hook == "lookup":
        return "done" if state in ("paid", "refunded") else "absent"
    before, after = STEPS[hook]
    if state not in (before, after) and hook != "release":
        return "refused"
    with db:
        db.execute("REPLACE INTO records VALUES (?, ?, ?)", [key, after, amount])
        if f"splits-{hook}" in sys.argv:
            db.commit()
        if state == before or f"repeats-{hook}" in sys.argv:
            db.executemany("UPDATE totals SET total = total + ? WHERE state = ?", [(-amount, before), (amount, after)])
    return "done"


if sys.argv[1] == "reconcile":
    for row in db.execute("SELECT * FROM totals t WHERE total != (SELECT total(amount) FROM records WHERE state = t.state)"):
        print(*row)
else:
    for line in sys.stdin:
        number, hook, form = line.split()
        fields = dict(parse_qsl(form))
        print(number, answer(hook, fields["key"], int(fields["act.amount"])), flush=True)
