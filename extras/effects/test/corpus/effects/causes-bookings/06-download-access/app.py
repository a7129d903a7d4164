"""Download access."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, route, serve, sql, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, amount INT, status TEXT)",
]


@route
def webhook(id, amount, topic, status):
    sql("INSERT INTO orders VALUES (?, ?, 'new') ON CONFLICT DO NOTHING", id, amount)
    if topic != "created" or status != "paid":
        return 200
    if value("SELECT status FROM orders WHERE id=?", id) == "new":
        call("/mail", key=id, order=id)
        sql("UPDATE orders SET status='delivered' WHERE id=?", id)


if __name__ == "__main__":
    serve(SCHEMA)
