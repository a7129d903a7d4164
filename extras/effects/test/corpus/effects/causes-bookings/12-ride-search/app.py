"""Ride search."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import changed, route, serve, sql, transaction, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
    "CREATE TABLE IF NOT EXISTS rides (id TEXT PRIMARY KEY, driver TEXT)",
]


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def cancel(id):
    amount = value("SELECT amount FROM orders WHERE id=?", id)
    if amount is None:
        return 404
    if value("SELECT status FROM orders WHERE id=?", id) == "accepted":
        return 409
    sql("UPDATE orders SET status='cancelled' WHERE id=?", id)


@route
def accept(id, driver):
    with transaction():
        if changed("UPDATE orders SET status='accepted' WHERE id=? AND status='new'", id):
            sql("INSERT INTO rides VALUES (?, ?)", id, driver)
    if value("SELECT driver FROM rides WHERE id=?", id) != driver:
        return 409


if __name__ == "__main__":
    serve(SCHEMA, postgres=True)
