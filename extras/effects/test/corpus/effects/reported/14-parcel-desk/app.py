"""Parcel dispatch for marketplace sellers."""
import concurrent.futures, json, os, re, sqlite3, sys, traceback, urllib.request
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, address TEXT NOT NULL, status TEXT NOT NULL DEFAULT 'new');
CREATE TABLE IF NOT EXISTS waybills (order_id TEXT, channel TEXT, number TEXT, PRIMARY KEY (order_id, channel));"""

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
    request = urllib.request.Request(os.environ["CARRIER_URL"] + path, json.dumps(payload).encode(), {"Content-Type": "application/json", "Idempotency-Key": key})
    with urllib.request.urlopen(request, timeout=10) as reply:
        return json.load(reply)

def show(_, key):
    with transaction() as db:
        order = db.execute("SELECT * FROM orders WHERE id = ?", (key,)).fetchone()
        if not order:
            raise Refused(404, "no such order")
        return {**order, "waybills": [dict(row) for row in db.execute("SELECT channel, number FROM waybills WHERE order_id = ?", (key,))]}

def create(body):
    key, address = need(body, id=str, address=str)
    if not re.fullmatch(r"[\w-]{1,64}", key, re.ASCII):
        raise Refused(400, "bad id")
    with transaction() as db:
        db.execute("INSERT OR IGNORE INTO orders (id, address) VALUES (?, ?)", (key, address))
    order = show(None, key)
    if order["address"] != address:
        raise Refused(409, "id already used with another address")
    return order

def book(key):
    order = show(None, key)
    for channel in [waybill["channel"] for waybill in order["waybills"] if waybill["number"] is None]:
        number = call("/waybills", f"{channel}-{key}", {"order_id": key, "address": order["address"], "channel": channel})["number"]
        with transaction() as db:
            db.execute("UPDATE waybills SET number = ? WHERE order_id = ? AND channel = ?", (number, key, channel))

def packed(_, key):
    with transaction() as db:
        db.execute("UPDATE orders SET status = 'packed' WHERE id = ?", (key,))
    return show(None, key)

def label(_, key):
    with transaction() as db:
        db.execute("UPDATE orders SET status = 'packed' WHERE id = ?", (key,))
        db.execute("""INSERT INTO waybills SELECT id, 'label', NULL FROM orders o
                      WHERE id = ? AND NOT EXISTS (SELECT 1 FROM waybills WHERE order_id = o.id)""", (key,))
    book(key)
    return show(None, key)

def hub_sync():
    registered = "SELECT order_id FROM waybills" if REPAIRED else "SELECT order_id FROM waybills WHERE channel = 'hub'"
    with transaction() as db:
        db.execute(f"INSERT INTO waybills SELECT id, 'hub', NULL FROM orders WHERE status = 'packed' AND id NOT IN ({registered})")
        waiting = db.execute("SELECT DISTINCT order_id FROM waybills WHERE number IS NULL").fetchall()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        jobs = [pool.submit(book, key) for (key,) in waiting]
    return "\n".join(repr(job.exception()) for job in jobs if job.exception()) or 0

ROUTES = [("GET /health", lambda _: {"ok": True}), ("POST /orders", create), (r"GET /orders/([\w-]+)", show),
          (r"POST /orders/([\w-]+)/packed", packed), (r"POST /orders/([\w-]+)/label", label)]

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
elif sys.argv[1:] == ["hub-sync"]:
    sys.exit(hub_sync())
else:
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
