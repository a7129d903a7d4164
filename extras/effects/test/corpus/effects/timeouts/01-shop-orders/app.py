"""Shop orders."""
import json, os, sqlite3, sys, time, urllib.request, uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ["DATA_DIR"], "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS orders(id TEXT PRIMARY KEY, amount INT, state, payment, created);"""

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

def order(id, amount):
    sql("INSERT OR IGNORE INTO orders VALUES(?,?,'new','unpaid',?)", id, amount, time.time())

def paid(id):
    with tx() as q:
        state = q("SELECT state FROM orders WHERE id=?", id)[0][0]
        payment = "refund_due" if REPAIRED and state == "cancelled" else "paid"
        q("UPDATE orders SET payment=? WHERE id=? AND payment='unpaid'", payment, id)
        q("UPDATE orders SET state='confirmed' WHERE id=? AND state='new'", id)

def expire():
    sql("UPDATE orders SET state='cancelled' WHERE state='new' AND created<?", time.time() - 20 * 86400)

def settle():
    for id, amount in sql("SELECT id, amount FROM orders WHERE payment='refund_due'"):
        post("/refunds", {"order": id, "amount": amount}, id)
        sql("UPDATE orders SET payment='refunded' WHERE id=?", id)

ROUTES = {"/order": order, "/paid": paid}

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
if sys.argv[1:] == ["expire"]:
    sys.exit(expire())
if sys.argv[1:] == ["settle"]:
    sys.exit(settle())
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
