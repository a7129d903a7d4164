"""Invoice collection."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, changed, route, serve, sql, transaction, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
]


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def collect(id):
    amount = value("SELECT amount FROM orders WHERE id=?", id)
    if amount is None:
        return 404
    with transaction():
        if changed("UPDATE orders SET status='paid' WHERE id=? AND status='new'", id):
            call("/charges", order=id, amount=amount)


if __name__ == "__main__":
    serve(SCHEMA, postgres=True)
