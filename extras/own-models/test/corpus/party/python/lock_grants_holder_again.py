"""A lock service that keeps every lease as a row in SQLite."""
import logging
import os
import sqlite3

from wire import serve

LEASE_MS = 500


class LockService:
    def __init__(self, folder):
        self.db = sqlite3.connect(os.path.join(folder, "leases.db"))
        self.db.execute("PRAGMA journal_mode=WAL")
        self.db.execute("CREATE TABLE IF NOT EXISTS leases (token INTEGER, holder TEXT, active INTEGER)")

    def active_lease(self):
        return self.db.execute("SELECT token, holder FROM leases WHERE active = 1").fetchone()

    def last_token(self):
        return self.db.execute("SELECT COALESCE(MAX(token), 0) FROM leases").fetchone()[0]

    def respond(self, **reaction):
        return {**reaction, "state": {"context": {"token": self.last_token()}}}

    def expiry_of(self, token):
        return {"start": [{"id": f"lease-{token}", "ms": LEASE_MS}]}

    def on_start(self, params):
        return self.respond()

    def on_restart(self, params):
        lease = self.active_lease()
        logging.info("recovered, active lease: %s", lease)
        return self.respond(timers=self.expiry_of(lease[0]) if lease else None)

    def on_message(self, params):
        client = params["event"]["from"]
        lease = self.active_lease()
        if lease and lease[1] == client:
            return self.respond(sends=[{"to": client, "event": {"type": "GRANTED", "token": lease[0]}}])
        if lease:
            logging.info("%s is refused: %s holds the lock", client, lease[1])
            return self.respond()
        token = self.last_token() + 1
        self.db.execute("INSERT INTO leases VALUES (?, ?, 1)", (token, client))
        self.db.commit()
        grant = {"to": client, "event": {"type": "GRANTED", "token": token}}
        return self.respond(sends=[grant], timers=self.expiry_of(token))

    def on_timer(self, params):
        token = int(params["id"].removeprefix("lease-"))
        self.db.execute("UPDATE leases SET active = 0 WHERE token = ?", (token,))
        self.db.commit()
        logging.info("lease %d has expired", token)
        return self.respond()


serve("lock", LockService)
