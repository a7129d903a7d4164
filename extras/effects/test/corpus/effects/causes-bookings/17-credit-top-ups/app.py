"""Credit top-ups."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import changed, route, serve, sql

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS events (id TEXT PRIMARY KEY, amount INT)",
    "CREATE TABLE IF NOT EXISTS wallets (id TEXT PRIMARY KEY, balance INT)",
    "INSERT INTO wallets VALUES ('ann', 100) ON CONFLICT DO NOTHING",
]


@route
def webhook(id, amount):
    if amount <= 0:
        return 400
    if not changed("INSERT INTO events VALUES (?, ?) ON CONFLICT DO NOTHING", id, amount):
        return 200
    sql("UPDATE wallets SET balance=balance+? WHERE id='ann'", amount)


if __name__ == "__main__":
    serve(SCHEMA)
