"""Game shop."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, changed, route, serve, sql, transaction, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
    "CREATE TABLE IF NOT EXISTS wallets (id TEXT PRIMARY KEY, balance INT)",
    "INSERT INTO wallets VALUES ('ann', 100) ON CONFLICT DO NOTHING",
]


@route
def create(id, amount):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)


@route
def buy(id):
    amount = value("SELECT amount FROM orders WHERE id=?", id)
    if amount is None:
        return 404
    with transaction():
        if value("SELECT status FROM orders WHERE id=?", id) == "new":
            if not changed("UPDATE wallets SET balance=balance-? WHERE id='ann' AND balance>=?", amount, amount):
                return 402
            sql("UPDATE orders SET status='pending' WHERE id=?", id)
    if call("/deliveries", key=id, order=id).get("status") == "rejected":
        sql("UPDATE orders SET status='failed' WHERE id=?", id)
        return 409
    sql("UPDATE orders SET status='delivered' WHERE id=?", id)


if __name__ == "__main__":
    serve(SCHEMA)
