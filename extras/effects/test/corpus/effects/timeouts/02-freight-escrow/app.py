"""Freight escrow."""
import json, os, sqlite3, sys, time, urllib.request, uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ["DATA_DIR"], "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS escrows(id TEXT PRIMARY KEY, amount INT, state);"""

@contextmanager
def tx():
    with closing(sqlite3.connect(DB, timeout=30)) as db, db:
        db.execute("BEGIN IMMEDIATE")
        yield lambda query, *args: db.execute(query, args).fetchall()

def sql(query, *args):
    with tx() as q:
        return q(query, *args)

def post(path, body, key=None, timeout=None):
    headers = {"Content-Type": "application/json", **({"Idempotency-Key": key} if key else {})}
    request = urllib.request.Request(os.environ["PROVIDER_URL"] + path, json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request, timeout=timeout) as reply:
        return json.load(reply)

def delivered(id, amount):
    sql("INSERT OR IGNORE INTO escrows VALUES(?,?,'due')", id, amount)

def reconcile():
    import redis
    cache = redis.Redis.from_url(os.environ["REDIS_URL"])
    for id, amount in sql("SELECT id, amount FROM escrows WHERE state='due'"):
        if not cache.set("escrow:" + id, uuid.uuid4().hex, nx=True, ex=60):
            continue
        if sql("SELECT 1 FROM escrows WHERE id=? AND state='due'", id):
            if REPAIRED and not sql("UPDATE escrows SET state='submitted' WHERE id=? AND state='due' RETURNING id", id):
                continue
            post("/transfers", {"order": id, "amount": amount})
            sql("UPDATE escrows SET state='released' WHERE id=?", id)

ROUTES = {"/delivered": delivered}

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
if sys.argv[1:] == ["reconcile"]:
    sys.exit(reconcile())
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
