import json
import os
import re
import sqlite3
import sys
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "stock.db")
TABLES = ["receipts (id TEXT PRIMARY KEY, sku TEXT, quantity INTEGER)",
          "reservations (id TEXT PRIMARY KEY, sku TEXT, quantity INTEGER, issued INTEGER, status TEXT)",
          "issues (id TEXT PRIMARY KEY, reservation_id TEXT, kind TEXT, quantity INTEGER)"]


@contextmanager
def transaction():
    with closing(sqlite3.connect(DB, timeout=10, isolation_level=None)) as db:
        db.row_factory = sqlite3.Row
        db.execute("BEGIN IMMEDIATE")
        yield db
        db.execute("COMMIT")


def name(value):
    if not re.fullmatch(r"[A-Za-z0-9_-]{1,64}", value):
        raise ValueError(value)
    return value


def count(value, least=1):
    if type(value) is not int or not least <= value <= 10**7:
        raise ValueError(value)
    return value


def find(db, table, row_id):
    return db.execute(f"SELECT * FROM {table} WHERE id = ?", (row_id,)).fetchone()


def replay(row, wanted):
    return (200, dict(row)) if tuple(row)[:len(wanted)] == wanted else (409, {"error": "id_in_use"})


def levels(db, sku):
    received = db.execute("SELECT coalesce(sum(quantity), 0) FROM receipts WHERE sku = ?", (sku,)).fetchone()[0]
    rows = db.execute("SELECT * FROM reservations WHERE sku = ?", (sku,)).fetchall()
    on_hand = received - sum(r["issued"] for r in rows)
    held = sum(r["quantity"] - r["issued"] if REPAIRED else r["quantity"] for r in rows if r["status"] == "open")
    return {"sku": sku, "on_hand": on_hand, "available": max(on_hand - held, 0)}


def issue(db, reservation, body):
    wanted = issue_id, _, kind, quantity = name(body["id"]), reservation["id"], body["kind"], count(body["quantity"])
    if kind not in ("delivery", "transfer", "consumption"):
        raise ValueError(kind)
    if not find(db, "issues", issue_id):
        left = reservation["quantity"] - reservation["issued"]
        if reservation["status"] != "open" or quantity > left:
            return 409, {"error": "not_reserved"}
        db.execute("INSERT INTO issues VALUES (?, ?, ?, ?)", wanted)
        db.execute("UPDATE reservations SET issued = issued + ?, status = ? WHERE id = ?",
                   (quantity, "done" if quantity == left else "open", reservation["id"]))
    return replay(find(db, "issues", issue_id), wanted)


def route(db, method, path, body):
    match method, path:
        case "GET", ["stock", sku]:
            return 200, levels(db, sku)
        case "POST", ["receipts"]:
            wanted = name(body["id"]), name(body["sku"]), count(body["quantity"])
            db.execute("INSERT OR IGNORE INTO receipts VALUES (?, ?, ?)", wanted)
            return replay(find(db, "receipts", wanted[0]), wanted)
        case "POST", ["reservations"]:
            wanted = key, sku, quantity = name(body["id"]), name(body["sku"]), count(body["quantity"])
            if not find(db, "reservations", key):
                if quantity > levels(db, sku)["available"]:
                    return 409, {"error": "not_available"}
                db.execute("INSERT INTO reservations VALUES (?, ?, ?, 0, 'open')", wanted)
            return replay(find(db, "reservations", key), wanted)
        case "POST", ["reservations", key, "issues"] if reservation := find(db, "reservations", key):
            return issue(db, reservation, body)
        case "POST", ["reservations", key, "cancel"] if find(db, "reservations", key):
            db.execute("UPDATE reservations SET status = 'cancelled' WHERE id = ? AND status = 'open'", (key,))
            return 200, dict(find(db, "reservations", key))
    return 404, {"error": "not_found"}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
            with transaction() as db:
                status, answer = route(db, self.command, self.path.strip("/").split("/"), body)
        except (ValueError, KeyError, TypeError):
            status, answer = 400, {"error": "invalid"}
        except sqlite3.Error:
            status, answer = 503, {"error": "try_again"}
        data = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST


if sys.argv[1:] == ["migrate"]:
    with transaction() as db:
        for table in TABLES:
            db.execute(f"CREATE TABLE IF NOT EXISTS {table}")
else:
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", 8080))), Handler).serve_forever()
