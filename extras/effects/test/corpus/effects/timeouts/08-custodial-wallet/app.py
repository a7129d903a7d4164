"""Custodial wallet."""
import json, os, sqlite3, sys, time, urllib.request, uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ["DATA_DIR"], "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS accounts(id TEXT PRIMARY KEY, balance INT, locked_until);
CREATE TABLE IF NOT EXISTS payments(id TEXT PRIMARY KEY, account, amount INT CHECK(amount>0), state);
INSERT OR IGNORE INTO accounts VALUES('ann',1000,0);"""

@contextmanager
def tx():
    with closing(sqlite3.connect(DB, timeout=30)) as db, db:
        db.execute("BEGIN IMMEDIATE")
        yield lambda query, *args: db.execute(query, args).fetchall()

def post(path, body, key=None, timeout=None):
    headers = {"Content-Type": "application/json", **({"Idempotency-Key": key} if key else {})}
    request = urllib.request.Request(os.environ["PROVIDER_URL"] + path, json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request, timeout=timeout) as reply:
        return json.load(reply)

def withdraw(id, account, amount):
    with tx() as q:
        for (state,) in q("SELECT state FROM payments WHERE id=?", id):
            return {"state": state}
        balance, locked = q("SELECT balance, locked_until FROM accounts WHERE id=?", account)[0]
        if locked > time.time() or balance < amount:
            raise ValueError("busy or insufficient funds")
        lease = time.time() + 120
        q("UPDATE accounts SET locked_until=? WHERE id=?", lease, account)
        q("INSERT INTO payments VALUES(?,?,?,'pending')", id, account, amount)
        if REPAIRED:
            q("UPDATE accounts SET balance=balance-? WHERE id=?", amount, account)
    post("/payments", {"invoice": id, "account": account, "amount": amount})
    with tx() as q:
        if not REPAIRED:
            q("UPDATE accounts SET balance=balance-? WHERE id=?", amount, account)
        q("UPDATE payments SET state='sent' WHERE id=?", id)
        q("UPDATE accounts SET locked_until=0 WHERE id=? AND locked_until=?", account, lease)
    return {"state": "sent"}

ROUTES = {"/withdraw": withdraw}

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
