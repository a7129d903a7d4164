"""Swap fulfilment."""
import os
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, route, serve, sql, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
    "CREATE TABLE IF NOT EXISTS sent (id TEXT PRIMARY KEY, amount INT)",
]
nonces = {}


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def fulfil(id):
    amount = value("SELECT amount FROM orders WHERE id=?", id)
    if amount is None:
        return 404
    if not value("SELECT id FROM sent WHERE id=?", id):
        nonce = nonces.setdefault(id, uuid.uuid4().hex)
        call("/transfers", key=nonce, order=id, amount=amount)
        sql("INSERT INTO sent VALUES (?, ?) ON CONFLICT DO NOTHING", id, amount)
    sql("UPDATE orders SET status='fulfilled' WHERE id=?", id)


if __name__ == "__main__":
    serve(SCHEMA)
