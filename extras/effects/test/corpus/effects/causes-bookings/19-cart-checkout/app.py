"""Cart checkout."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from kit import changed, route, serve, sql, transaction, value

SCHEMA = [
    "CREATE TABLE IF NOT EXISTS carts (id TEXT PRIMARY KEY, skus TEXT)",
    "CREATE TABLE IF NOT EXISTS stock (id TEXT PRIMARY KEY, free INT)",
    "INSERT INTO stock VALUES ('cup', 5), ('pot', 1) ON CONFLICT DO NOTHING",
]


@route
def checkout(id, skus):
    held = []

    def release():
        for sku in held:
            sql("UPDATE stock SET free=free+1 WHERE id=?", sku)

    with transaction():
        if value("SELECT id FROM carts WHERE id=?", id):
            return 200
        try:
            for sku in skus:
                if not changed("UPDATE stock SET free=free-1 WHERE id=? AND free>0", sku):
                    release()
                    raise LookupError(sku)
                held.append(sku)
        except LookupError:
            release()
            return 409
        sql("INSERT INTO carts VALUES (?, ?)", id, ",".join(skus))


if __name__ == "__main__":
    serve(SCHEMA)
