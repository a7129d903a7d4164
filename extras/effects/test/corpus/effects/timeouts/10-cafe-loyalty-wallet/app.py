"""Cafe loyalty wallet."""
import json, os, sqlite3, sys, time, urllib.request, uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ["DATA_DIR"], "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS credits(id TEXT PRIMARY KEY, customer, points INT CHECK(points>0), remaining INT, expires);
CREATE TABLE IF NOT EXISTS debits(id TEXT PRIMARY KEY, customer, points INT CHECK(points>0));"""

@contextmanager
def tx():
    with closing(sqlite3.connect(DB, timeout=30)) as db, db:
        db.execute("BEGIN IMMEDIATE")
        yield lambda query, *args: db.execute(query, args).fetchall()

def sql(query, *args):
    with tx() as q:
        return q(query, *args)

def available(q, customer, now):
    lots = q("SELECT points, remaining FROM credits WHERE customer=? AND expires>?", customer, now)
    if REPAIRED:
        return sum(left for _, left in lots)
    spent = q("SELECT coalesce(sum(points),0) FROM debits WHERE customer=?", customer)[0][0]
    return max(0, sum(points for points, _ in lots) - spent)

def earn(id, customer, points):
    sql("INSERT OR IGNORE INTO credits VALUES(?,?,?,?,?)", id, customer, points, points, time.time() + 180 * 86400)

def spend(id, customer, points):
    with tx() as q:
        now = time.time()
        if q("SELECT 1 FROM debits WHERE id=?", id):
            return
        if available(q, customer, now) < points:
            raise ValueError("not enough points")
        q("INSERT INTO debits VALUES(?,?,?)", id, customer, points)
        for lot, left in q("SELECT id, remaining FROM credits WHERE customer=? AND expires>? ORDER BY expires", customer, now):
            q("UPDATE credits SET remaining=? WHERE id=?", max(0, left - points), lot)
            points = max(0, points - left)

def balance(customer):
    with tx() as q:
        return {"points": available(q, customer, time.time())}

ROUTES = {"/earn": earn, "/spend": spend, "/balance": balance}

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
