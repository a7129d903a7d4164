"""Order saga."""
import os
import sys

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
    call("/reserve", key="reserve-" + id, order=id)
    if call("/charges", key=id, order=id, amount=amount).get("status") == "declined":
        try:
            call("/release", key="release-" + id, order=id)
        except OSError as error:
            print(error, file=sys.stderr)
        sql("UPDATE orders SET status='declined' WHERE id=?", id)
        return 402
    sql("UPDATE orders SET status='paid' WHERE id=?", id)


if __name__ == "__main__":
    serve(SCHEMA)
