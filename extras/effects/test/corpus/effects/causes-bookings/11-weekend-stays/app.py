"""Weekend stays."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import route, serve, sql, transaction, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS bookings (id TEXT PRIMARY KEY, status TEXT)",
    "CREATE TABLE IF NOT EXISTS stock (id TEXT PRIMARY KEY, free INT)",
    "INSERT INTO stock VALUES ('fri', 2), ('sat', 2) ON CONFLICT DO NOTHING",
]


@route
def book(id):
    with transaction():
        free = value("SELECT free FROM stock WHERE id='fri' FOR UPDATE")
        if value("SELECT status FROM bookings WHERE id=?", id):
            return 200
        if free < 1:
            return 409
        sql("INSERT INTO bookings VALUES (?, 'confirmed')", id)
        sql("UPDATE stock SET free=free-1")


@route
def cancel(id):
    with transaction():
        if value("SELECT status FROM bookings WHERE id=?", id) == "confirmed":
            for night in ("fri", "sat"):
                sql("UPDATE stock SET free=free+1 WHERE id=?", night)
            sql("UPDATE bookings SET status='cancelled' WHERE id=?", id)


if __name__ == "__main__":
    serve(SCHEMA, postgres=True)
