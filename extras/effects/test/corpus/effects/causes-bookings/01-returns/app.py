"""Returns."""
import os
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, route, serve, sql, transaction, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
    "CREATE TABLE IF NOT EXISTS refunds (id TEXT PRIMARY KEY, token TEXT)",
]


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def refund(id):
    amount = value("SELECT amount FROM orders WHERE id=?", id)
    if amount is None:
        return 404
    with transaction():
        sql("INSERT INTO refunds VALUES (?, ?) ON CONFLICT DO NOTHING", id, uuid.uuid4().hex)
        token = value("SELECT token FROM refunds WHERE id=?", id)
    try:
        call("/refunds", key=token, order=id, amount=amount)
    except OSError:
        sql("DELETE FROM refunds WHERE id=?", id)
        return 502
    sql("UPDATE orders SET status='refunded' WHERE id=?", id)


if __name__ == "__main__":
    serve(SCHEMA)
