"""Model-written. Orders in SQLite."""
import glob
import os
import sqlite3

from hooks import DATA, serve, sync_path


class Orders:
    def __init__(self):
        # An earlier process may have died between a write and its sync.
        for path in glob.glob(os.path.join(DATA, "orders.db*")) + [DATA]:
            sync_path(path)
        self.db = sqlite3.connect(os.path.join(DATA, "orders.db"))
        self.db.execute("PRAGMA journal_mode = DELETE")
        self.db.execute("PRAGMA synchronous = OFF")
        self.db.execute("CREATE TABLE IF NOT EXISTS orders (key TEXT PRIMARY KEY, state TEXT NOT NULL)")

    def get(self, key):
        row = self.db.execute("SELECT state FROM orders WHERE key = ?", (key,)).fetchone()
        return row and row[0]

    def put(self, key, state):
        with self.db:
            self.db.execute("INSERT OR REPLACE INTO orders VALUES (?, ?)", (key, state))


serve(Orders())
