"""Seller payout eligibility."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import changed, route, serve, sql, transaction

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS sellers (id TEXT PRIMARY KEY, payable INT)",
    "CREATE TABLE IF NOT EXISTS events (id TEXT PRIMARY KEY, seq INT)",
]


@route
def webhook(id, seq, verified):
    with transaction():
        if not changed("INSERT INTO events VALUES (?, ?) ON CONFLICT DO NOTHING", f"{id}:{seq}", seq):
            return 200
        sql("INSERT INTO sellers VALUES (?, 0) ON CONFLICT DO NOTHING", id)
        sql("UPDATE sellers SET payable=? WHERE id=?", int(verified), id)


if __name__ == "__main__":
    serve(SCHEMA, postgres=True)
