"""Course sales."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import changed, route, serve, sql, transaction, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
    "CREATE TABLE IF NOT EXISTS attempts (id TEXT PRIMARY KEY, status TEXT)",
]


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def webhook(id, attempt, status):
    with transaction():
        if value("SELECT status FROM orders WHERE id=?", id) is None:
            return 503
        if changed("INSERT INTO attempts VALUES (?, ?) ON CONFLICT DO NOTHING", attempt, status):
            sql("UPDATE orders SET status=? WHERE id=?", status, id)


if __name__ == "__main__":
    serve(SCHEMA)
