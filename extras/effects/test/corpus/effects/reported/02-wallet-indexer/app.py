import json
import os
import sqlite3
import sys
import threading
import time
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "wallet.db")
NODE_URL = os.environ.get("NODE_URL", "http://127.0.0.1:9000")


@contextmanager
def transaction():
    with closing(sqlite3.connect(DB, timeout=10, isolation_level=None)) as db:
        db.row_factory = sqlite3.Row
        db.execute("BEGIN IMMEDIATE")
        yield db
        db.execute("COMMIT")


def migrate():
    with transaction() as db:
        db.execute("CREATE TABLE IF NOT EXISTS accounts (address TEXT PRIMARY KEY, balance INTEGER NOT NULL)")
        db.execute("""CREATE TABLE IF NOT EXISTS transactions (id TEXT PRIMARY KEY, address TEXT NOT NULL,
            amount INTEGER NOT NULL, height INTEGER NOT NULL, confirmed INTEGER NOT NULL DEFAULT 0)""")
        db.execute("CREATE TABLE IF NOT EXISTS sync (id INTEGER PRIMARY KEY, confirmed_height INTEGER NOT NULL)")
        db.execute("INSERT OR IGNORE INTO sync VALUES (1, 0)")
        for address in os.environ.get("WALLET_ADDRESSES", "addr1,addr2").split(","):
            db.execute("INSERT OR IGNORE INTO accounts VALUES (?, 0)", (address,))


def index_block(db, block):
    for tx in block["transactions"]:
        if not db.execute("SELECT 1 FROM accounts WHERE address = ?", (tx["to"],)).fetchone():
            continue
        added = db.execute("INSERT OR IGNORE INTO transactions (id, address, amount, height) VALUES (?, ?, ?, ?)",
                           (tx["id"], tx["to"], tx["amount"], block["height"])).rowcount
        if REPAIRED and not added:
            continue
        db.execute("UPDATE accounts SET balance = balance + ? WHERE address = ?", (tx["amount"], tx["to"]))


def follow_chain():
    tip = 0
    while True:
        try:
            with transaction() as db:
                confirmed = db.execute("SELECT confirmed_height FROM sync").fetchone()[0]
            tip = max(tip, confirmed)
            with urlopen(f"{NODE_URL}/blocks?after={confirmed}", timeout=10) as reply:
                blocks = json.load(reply)["blocks"]
            for block in blocks:
                with transaction() as db:
                    if block["height"] > tip:
                        index_block(db, block)
                    if block["confirmed"]:
                        db.execute("UPDATE transactions SET confirmed = 1 WHERE height = ?", (block["height"],))
                        db.execute("UPDATE sync SET confirmed_height = max(confirmed_height, ?)", (block["height"],))
                tip = max(tip, block["height"])
        except Exception as err:
            print("sync failed:", err, file=sys.stderr)
        time.sleep(int(os.environ.get("POLL_MS", 1000)) / 1000)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        status, answer = 404, {"error": "not_found"}
        if self.path == "/health":
            status, answer = 200, {"ok": True}
        elif self.path.startswith("/accounts/"):
            address = self.path.removeprefix("/accounts/")
            with transaction() as db:
                account = db.execute("SELECT * FROM accounts WHERE address = ?", (address,)).fetchone()
                rows = db.execute("SELECT * FROM transactions WHERE address = ? ORDER BY height, id", (address,)).fetchall()
            if account:
                status, answer = 200, {**account, "transactions": [dict(row) for row in rows]}
        data = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)


if sys.argv[1:] == ["migrate"]:
    migrate()
else:
    threading.Thread(target=follow_chain, daemon=True).start()
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", 8080))), Handler).serve_forever()
