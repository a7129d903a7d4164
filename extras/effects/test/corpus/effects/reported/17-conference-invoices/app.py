"""Conference invoices, paid on a card gateway's hosted page."""
import hmac, json, os, re, sqlite3, sys, traceback, urllib.request
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS invoices (id TEXT PRIMARY KEY, attendee TEXT, amount_cents INT, status TEXT DEFAULT 'unpaid', pay_url TEXT);
CREATE TABLE IF NOT EXISTS payments (transaction_id TEXT PRIMARY KEY, invoice_id TEXT, amount_cents INT, approved INT);"""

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

def call(path, key, payload):
    request = urllib.request.Request(os.environ["GATEWAY_URL"] + path, json.dumps(payload).encode(), {"Content-Type": "application/json", "Idempotency-Key": key})
    with urllib.request.urlopen(request, timeout=10) as reply:
        return json.load(reply)

def verify(raw, signature):
    expected = hmac.new(os.environ["WEBHOOK_SECRET"].encode(), raw, "sha256").hexdigest()
    if not hmac.compare_digest(expected.encode(), signature.encode()):
        raise Refused(401, "bad signature")

def load(db, key):
    invoice = db.execute("SELECT * FROM invoices WHERE id = ?", (key,)).fetchone()
    if not invoice:
        raise Refused(404, "no such invoice")
    return dict(invoice)

def show(_, key):
    with transaction() as db:
        return load(db, key)

def create(body):
    key, attendee, amount = need(body, id=str, attendee=str, amount_cents=int)
    if not re.fullmatch(r"[\w-]{1,64}", key, re.ASCII):
        raise Refused(400, "bad id")
    with transaction() as db:
        db.execute("INSERT OR IGNORE INTO invoices (id, attendee, amount_cents) VALUES (?, ?, ?)", (key, attendee, amount))
        invoice = load(db, key)
    if (invoice["attendee"], invoice["amount_cents"]) != (attendee, amount):
        raise Refused(409, "id already used with other values")
    if not invoice["pay_url"]:
        url = call("/pages", f"invoice-{key}", {"reference": key, "amount_cents": amount})["url"]
        with transaction() as db:
            db.execute("UPDATE invoices SET pay_url = ? WHERE id = ? AND pay_url IS NULL", (url, key))
    return show(None, key)

def notify(body):
    txn, key, amount, approved = need(body, transaction_id=str, reference=str, amount_cents=int, approved=bool)
    open_states = ("unpaid", "declined") if REPAIRED else ("unpaid",)
    with transaction() as db:
        invoice = load(db, key)
        fresh = db.execute("INSERT OR IGNORE INTO payments VALUES (?, ?, ?, ?)", (txn, key, amount, approved)).rowcount
        if fresh and invoice["status"] in open_states and amount == invoice["amount_cents"]:
            db.execute("UPDATE invoices SET status = ? WHERE id = ?", ("paid" if approved else "declined", key))
    return {"received": True}

ROUTES = [("GET /health", lambda _: {"ok": True}), ("POST /invoices", create), (r"GET /invoices/([\w-]+)", show),
          ("POST /gateway/notify", notify)]

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            raw = self.rfile.read(int(self.headers.get("Content-Length") or 0))
            if self.path == "/gateway/notify":
                verify(raw, self.headers.get("X-Signature", ""))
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
