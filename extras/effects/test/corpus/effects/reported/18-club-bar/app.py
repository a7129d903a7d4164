"""Stock and members' tabs for the self-service shop of a student club."""
import json, os, re, sqlite3, sys, traceback
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS products (id TEXT PRIMARY KEY, price_cents INT);
CREATE TABLE IF NOT EXISTS deliveries (id TEXT PRIMARY KEY, product TEXT, quantity INT);
CREATE TABLE IF NOT EXISTS sales (id TEXT PRIMARY KEY, product TEXT, quantity INT, member TEXT, total_cents INT);"""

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

def load(db, key):
    product = db.execute("""SELECT *, (SELECT COALESCE(SUM(quantity), 0) FROM deliveries WHERE product = p.id)
        - (SELECT COALESCE(SUM(quantity), 0) FROM sales WHERE product = p.id) AS stock FROM products p WHERE id = ?""", (key,)).fetchone()
    if not product:
        raise Refused(404, "no such product")
    return dict(product)

def same(row, **values):
    if any(row[name] != value for name, value in values.items()):
        raise Refused(409, "id already used with other values")
    return dict(row)

def show(_, key):
    with transaction() as db:
        return load(db, key)

def add_product(body):
    key, price = need(body, id=str, price_cents=int)
    if not re.fullmatch(r"[\w-]{1,64}", key, re.ASCII):
        raise Refused(400, "bad id")
    with transaction() as db:
        db.execute("INSERT OR IGNORE INTO products VALUES (?, ?)", (key, price))
        return same(load(db, key), price_cents=price)

def deliver(body):
    key, product, quantity = need(body, id=str, product=str, quantity=int)
    with transaction() as db:
        load(db, product)
        db.execute("INSERT OR IGNORE INTO deliveries VALUES (?, ?, ?)", (key, product, quantity))
        return same(db.execute("SELECT * FROM deliveries WHERE id = ?", (key,)).fetchone(), product=product, quantity=quantity)

def sell(body):
    key, product, quantity, member = need(body, id=str, product=str, quantity=int, member=str)
    with transaction() as db:
        if not db.execute("SELECT 1 FROM sales WHERE id = ?", (key,)).fetchone():
            item = load(db, product)
            if REPAIRED and item["stock"] < quantity:
                raise Refused(409, "not enough stock")
            db.execute("INSERT INTO sales VALUES (?, ?, ?, ?, ?)", (key, product, quantity, member, quantity * item["price_cents"]))
        return same(db.execute("SELECT * FROM sales WHERE id = ?", (key,)).fetchone(), product=product, quantity=quantity, member=member)

def tab(_, member):
    with transaction() as db:
        return {"member": member, "owed_cents": db.execute("SELECT COALESCE(SUM(total_cents), 0) FROM sales WHERE member = ?", (member,)).fetchone()[0]}

ROUTES = [("GET /health", lambda _: {"ok": True}), ("POST /products", add_product), (r"GET /products/([\w-]+)", show),
          ("POST /deliveries", deliver), ("POST /sales", sell), (r"GET /members/([\w-]+)", tab)]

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
