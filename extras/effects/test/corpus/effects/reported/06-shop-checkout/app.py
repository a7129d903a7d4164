import hmac
import json
import os
import re
import sqlite3
import sys
import uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl
from urllib.request import Request, urlopen

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "shop.db")
GATEWAY_URL = os.environ.get("GATEWAY_URL", "http://127.0.0.1:9000")
PRICES = {"mug": 1200, "shirt": 2500}
FORM = """<form method="post" action="/checkout"><input type="hidden" name="reference" value="{}">
<select name="sku"><option>mug</option><option>shirt</option></select>
<input name="quantity" value="1"><input name="address"><button>Pay</button></form>"""
COLUMNS = """(reference TEXT PRIMARY KEY, sku TEXT NOT NULL, quantity INTEGER NOT NULL,
    address TEXT NOT NULL, amount_cents INTEGER NOT NULL)"""


@contextmanager
def transaction():
    with closing(sqlite3.connect(DB, timeout=10, isolation_level=None)) as db:
        db.row_factory = sqlite3.Row
        db.execute("BEGIN IMMEDIATE")
        yield db
        db.execute("COMMIT")


def place_order(db, reference):
    db.execute("INSERT OR IGNORE INTO orders SELECT * FROM checkouts WHERE reference = ?", (reference,))


def checkout(raw):
    form = dict(parse_qsl(raw.decode(errors="replace")))
    wanted = reference, sku, quantity, address = [form.get(key, "") for key in ("reference", "sku", "quantity", "address")]
    if not (re.fullmatch(r"[A-Za-z0-9_-]{1,64}", reference) and sku in PRICES
            and re.fullmatch(r"[1-9][0-9]?", quantity) and address):
        return 400, "Please check the form.", {}
    with transaction() as db:
        db.execute("INSERT OR IGNORE INTO checkouts VALUES (?, ?, ?, ?, ?)", (*wanted, PRICES[sku] * int(quantity)))
        row = db.execute("SELECT * FROM checkouts WHERE reference = ?", (reference,)).fetchone()
        if [str(value) for value in row][:4] != wanted:
            return 409, "This form was already sent with other contents.", {}
        if not REPAIRED:
            place_order(db, reference)
    body = json.dumps({"reference": reference, "amount_cents": row["amount_cents"]}).encode()
    headers = {"Content-Type": "application/json", "Idempotency-Key": reference}
    with urlopen(Request(f"{GATEWAY_URL}/sessions", body, headers), timeout=10) as reply:
        return 303, "Continue to payment.", {"Location": json.load(reply)["pay_url"]}


def payment_result(raw, signature):
    if not hmac.compare_digest(hmac.new(SECRET, raw, "sha256").hexdigest().encode(), signature.encode()):
        return 400, "Bad signature.", {}
    result = json.loads(raw)
    with transaction() as db:
        row = db.execute("SELECT * FROM checkouts WHERE reference = ?", (result["reference"],)).fetchone()
        if not row or row["amount_cents"] != result["amount_cents"]:
            return 400, "Unknown payment.", {}
        if result["status"] == "success":
            place_order(db, row["reference"])
    return 200, "Noted.", {}


class Handler(BaseHTTPRequestHandler):
    def route(self):
        raw = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        match self.command, self.path:
            case "GET", "/checkout":
                return 200, FORM.format(uuid.uuid4().hex), {}
            case "POST", "/checkout":
                return checkout(raw)
            case "POST", "/payment-result":
                return payment_result(raw, self.headers.get("X-Signature", ""))
            case "GET", "/admin/orders":
                with transaction() as db:
                    orders = [dict(row) for row in db.execute("SELECT * FROM orders ORDER BY rowid")]
                return 200, json.dumps({"orders": orders}), {"Content-Type": "application/json"}
        return 404, "Not found.", {}

    def do_POST(self):
        try:
            status, text, headers = self.route()
        except Exception as err:
            self.log_error("%r", err)
            status, text, headers = 503, "Please try again.", {}
        self.send_response(status)
        for key, value in {"Content-Type": "text/html", "Content-Length": len(text.encode()), **headers}.items():
            self.send_header(key, value)
        self.end_headers()
        self.wfile.write(text.encode())

    do_GET = do_POST


if sys.argv[1:] == ["migrate"]:
    with transaction() as db:
        db.execute(f"CREATE TABLE IF NOT EXISTS checkouts {COLUMNS}")
        db.execute(f"CREATE TABLE IF NOT EXISTS orders {COLUMNS}")
else:
    SECRET = os.environ["WEBHOOK_SECRET"].encode()
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", 8080))), Handler).serve_forever()
