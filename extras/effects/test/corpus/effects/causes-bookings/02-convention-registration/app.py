"""Convention registration."""
import os
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, route, serve, sql, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
]


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def checkout(id):
    amount = value("SELECT amount FROM orders WHERE id=?", id)
    if amount is None:
        return 404
    if value("SELECT status FROM orders WHERE id=?", id) == "new":
        call("/charges", key=uuid.uuid4().hex, order=id, amount=amount)
        sql("UPDATE orders SET status='paid' WHERE id=?", id)


if __name__ == "__main__":
    serve(SCHEMA, postgres=True)
