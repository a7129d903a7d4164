"""Voucher mail."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, changed, route, serve, sql, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
]


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def send(id):
    amount = value("SELECT amount FROM orders WHERE id=?", id)
    if amount is None:
        return 404
    if changed("UPDATE orders SET status='sending' WHERE id=? AND status IN ('new', 'failed')", id):
        call("/mail", order=id, amount=amount)
        sql("UPDATE orders SET status='sent' WHERE id=?", id)
    return 200 if value("SELECT status FROM orders WHERE id=?", id) == "sent" else 409


def recover():
    sql("UPDATE orders SET status='failed' WHERE status='sending'")


if __name__ == "__main__":
    serve(SCHEMA, startup=recover)
