"""Paid workflows."""
import os
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import changed, route, serve, sql, transaction

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS runs (id TEXT PRIMARY KEY, job TEXT, amount INT)",
    "CREATE TABLE IF NOT EXISTS wallets (id TEXT PRIMARY KEY, balance INT)",
    "INSERT INTO wallets VALUES ('ann', 100) ON CONFLICT DO NOTHING",
]


@route
def run(id, amount):
    if amount <= 0:
        return 400
    with transaction():
        if not changed("UPDATE wallets SET balance=balance-? WHERE id='ann' AND balance>=?", amount, amount):
            return 402
        sql("INSERT INTO runs VALUES (?, ?, ?)", uuid.uuid4().hex, id, amount)


if __name__ == "__main__":
    serve(SCHEMA)
