"""Warehouse reservations."""
import json, os, sqlite3, sys, time, urllib.request, uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ["DATA_DIR"], "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS stock(sku TEXT PRIMARY KEY, on_hand INT, reserved INT CHECK(reserved<=on_hand));
CREATE TABLE IF NOT EXISTS reservations(id TEXT PRIMARY KEY, sku, qty INT CHECK(qty>0), state, expires);
INSERT OR IGNORE INTO stock VALUES('bolt',10,0);"""

@contextmanager
def tx():
    with closing(sqlite3.connect(DB, timeout=30)) as db, db:
        db.execute("BEGIN IMMEDIATE")
        yield lambda query, *args: db.execute(query, args).fetchall()

def release(q):
    for sku, qty in q("UPDATE reservations SET state='expired' WHERE state='active' AND expires<? RETURNING sku, qty", time.time()):
        q("UPDATE stock SET reserved=reserved-? WHERE sku=?", qty, sku)

def reserve(id, sku, qty):
    with tx() as q:
        release(q)
        if not q("SELECT 1 FROM reservations WHERE id=?", id):
            q("INSERT INTO reservations VALUES(?,?,?,'active',?)", id, sku, qty, time.time() + 86400)
            if not q("UPDATE stock SET reserved=reserved+? WHERE sku=? RETURNING sku", qty, sku):
                raise ValueError("unknown sku")

def level(sku):
    with tx() as q:
        if REPAIRED:
            release(q)
        on_hand, reserved = q("SELECT on_hand, reserved FROM stock WHERE sku=?", sku)[0]
    return {"on_hand": on_hand, "reserved": reserved}

ROUTES = {"/reserve": reserve, "/level": level}

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            status, result = 200, ROUTES[self.path](**body) or {"ok": True}
        except (ValueError, LookupError, TypeError, sqlite3.IntegrityError) as error:
            status, result = 409, {"error": str(error)}
        except Exception as error:
            status, result = 503, {"error": str(error)}
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(result).encode())

with closing(sqlite3.connect(DB, timeout=30)) as setup:
    setup.executescript(SCHEMA)
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
