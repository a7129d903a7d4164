"""Store credit: grants, payments made with it, and refunds of those payments."""
import json, os, re, sqlite3, sys, traceback
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS credits (id INTEGER PRIMARY KEY, customer TEXT, amount_cents INT, used_cents INT DEFAULT 0, grant_id TEXT UNIQUE, refund_id TEXT);
CREATE TABLE IF NOT EXISTS payments (id TEXT PRIMARY KEY, customer TEXT, amount_cents INT);
CREATE TABLE IF NOT EXISTS refunds (id TEXT PRIMARY KEY, payment_id TEXT, amount_cents INT, credit_id INT);"""

class Refused(Exception):
    """Raised with an HTTP status and a message."""

@contextmanager
def transaction():
    with closing(sqlite3.connect(DB, timeout=15, isolation_level=None)) as db:
        db.row_factory = sqlite3.Row
        db.execute("BEGIN IMMEDIATE")
        yield db
        db.execute("COMMIT")

def need(body, **kinds):
    for name, kind in kinds.items():
        value = body.get(name) if isinstance(body, dict) else None
        if type(value) is not kind or (kind is int and not 0 < value < 10**9) or value == "":
            raise Refused(400, f"bad {name}")
    return [body[name] for name in kinds]

def seen(db, query, key, *values):
    row = db.execute(query, (key,)).fetchone()
    if row and tuple(row) != values:
        raise Refused(409, "id already used with other values")
    return row is not None

def balance(db, customer):
    return db.execute("SELECT COALESCE(SUM(amount_cents - used_cents), 0) FROM credits WHERE customer = ?", (customer,)).fetchone()[0]

def grant(body, customer):
    key, amount = need(body, id=str, amount_cents=int)
    with transaction() as db:
        if not seen(db, "SELECT customer, amount_cents FROM credits WHERE grant_id = ?", key, customer, amount):
            db.execute("INSERT INTO credits (customer, amount_cents, grant_id) VALUES (?, ?, ?)", (customer, amount, key))
    return {"id": key, "amount_cents": amount}

def pay(body, customer):
    key, amount = need(body, id=str, amount_cents=int)
    with transaction() as db:
        if not seen(db, "SELECT customer, amount_cents FROM payments WHERE id = ?", key, customer, amount):
            if balance(db, customer) < amount:
                raise Refused(402, "not enough store credit")
            db.execute("INSERT INTO payments VALUES (?, ?, ?)", (key, customer, amount))
            due = amount
            for credit in db.execute("SELECT * FROM credits WHERE customer = ? ORDER BY id", (customer,)).fetchall():
                part = min(due, credit["amount_cents"] - credit["used_cents"])
                db.execute("UPDATE credits SET used_cents = used_cents + ? WHERE id = ?", (part, credit["id"]))
                due -= part
    return {"id": key, "amount_cents": amount}

def settle(db, key, payment, amount):
    credit = db.execute("INSERT INTO credits (customer, amount_cents, refund_id) VALUES (?, ?, ?)", (payment["customer"], amount, key))
    db.execute("UPDATE refunds SET credit_id = ? WHERE id = ?", (credit.lastrowid, key))

def save_refund(db, key, payment, amount):
    db.execute("INSERT INTO refunds VALUES (?, ?, ?, NULL)", (key, payment["id"], amount))
    if not REPAIRED:
        settle(db, key, payment, amount)

def refund(body):
    key, payment_id, amount = need(body, id=str, payment_id=str, amount_cents=int)
    with transaction() as db:
        if not seen(db, "SELECT payment_id, amount_cents FROM refunds WHERE id = ?", key, payment_id, amount):
            payment = db.execute("SELECT *, (SELECT TOTAL(amount_cents) FROM refunds WHERE payment_id = p.id) AS refunded FROM payments p WHERE id = ?", (payment_id,)).fetchone()
            if not payment or payment["refunded"] + amount > payment["amount_cents"]:
                raise Refused(422, "no such payment, or more than is left of it")
            save_refund(db, key, payment, amount)
            settle(db, key, payment, amount)
    return {"id": key, "amount_cents": amount}

def show(_, customer):
    with transaction() as db:
        return {"customer": customer, "balance_cents": balance(db, customer)}

ROUTES = [("GET /health", lambda _: {"ok": True}), ("POST /refunds", refund), (r"GET /customers/([\w-]+)", show),
          (r"POST /customers/([\w-]+)/grants", grant), (r"POST /customers/([\w-]+)/payments", pay)]

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            raw = self.rfile.read(int(self.headers.get("Content-Length") or 0))
            found = [(fn, m) for pattern, fn in ROUTES if (m := re.fullmatch(pattern, f"{self.command} {self.path}"))]
            if not found:
                raise Refused(404, "no such route")
            try:
                body = json.loads(raw or "{}")
            except ValueError:
                raise Refused(400, "bad JSON")
            status, answer = 200, found[0][0](body, *found[0][1].groups())
        except Refused as refusal:
            status, answer = refusal.args[0], {"error": refusal.args[1]}
        except Exception:
            traceback.print_exc()
            status, answer = 503, {"error": "try again"}
        data = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)
    do_POST = do_GET

if sys.argv[1:] == ["migrate"]:
    os.makedirs(os.path.dirname(DB), exist_ok=True)
    with closing(sqlite3.connect(DB)) as connection:
        connection.executescript(SCHEMA)
else:
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
