"""Subscriptions."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import call, route, serve, sql, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS events (id TEXT PRIMARY KEY, amount INT)",
]


@route
def webhook(id, amount):
    if value("SELECT id FROM events WHERE id=?", id):
        return 200
    try:
        call("/subscriptions", key=id, payment=id)
    except OSError as error:
        print(error, file=sys.stderr)
    sql("INSERT INTO events VALUES (?, ?) ON CONFLICT DO NOTHING", id, amount)


if __name__ == "__main__":
    serve(SCHEMA)
