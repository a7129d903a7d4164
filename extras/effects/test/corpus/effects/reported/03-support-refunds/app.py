import json
import os
import re
import sqlite3
import sys
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "support.db")
RETURN_WINDOW_DAYS = 30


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


def import_order(db, body):
    order = name(body["id"]), name(body["customer"]), count(body["total_cents"])
    eligible = count(body["days_since_delivery"], 0) <= RETURN_WINDOW_DAYS
    db.execute("INSERT OR IGNORE INTO orders VALUES (?, ?, ?, ?)", (*order, eligible))
    row = db.execute("SELECT * FROM orders WHERE id = ?", order[:1]).fetchone()
    return (200, dict(row)) if tuple(row)[:3] == order else (409, {"error": "id_in_use"})


def issue_refund(db, body):
    refund_id, order_id, amount = name(body["id"]), name(body["order_id"]), count(body["amount_cents"])
    order = db.execute("SELECT * FROM orders WHERE id = ? AND customer = ?", (order_id, name(body["customer"]))).fetchone()
    if not order:
        return 404, {"error": "not_found"}
    refund = {"id": refund_id, "order_id": order_id, "amount_cents": amount, "status": "approved"}
    earlier = db.execute("SELECT * FROM refunds WHERE id = ?", (refund_id,)).fetchone()
    if earlier:
        return (200, refund) if dict(earlier) == refund else (409, {"error": "id_in_use"})
    if not order["refundable"]:
        return 409, {"error": "not_refundable"}
    if amount > order["total_cents"]:
        return 422, {"error": "above_order_total"}
    db.execute("INSERT INTO refunds VALUES (:id, :order_id, :amount_cents, :status)", refund)
    if REPAIRED:
        db.execute("UPDATE orders SET refundable = 0 WHERE id = ?", (order_id,))
    return 200, refund


def route(db, method, path, body):
    match method, path:
        case "GET", ["health"]:
            return 200, {"ok": True}
        case "POST", ["orders"]:
            return import_order(db, body)
        case "POST", ["refunds"]:
            return issue_refund(db, body)
        case "GET", ["orders", order_id]:
            if order := db.execute("SELECT * FROM orders WHERE id = ?", (order_id,)).fetchone():
                refunds = db.execute("SELECT * FROM refunds WHERE order_id = ?", (order_id,))
                return 200, {**order, "refunds": [dict(row) for row in refunds]}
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
        db.execute("""CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, customer TEXT NOT NULL,
            total_cents INTEGER NOT NULL, refundable INTEGER NOT NULL)""")
        db.execute("""CREATE TABLE IF NOT EXISTS refunds (id TEXT PRIMARY KEY, order_id TEXT NOT NULL,
            amount_cents INTEGER NOT NULL, status TEXT NOT NULL)""")
else:
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", 8080))), Handler).serve_forever()
