"""Seat booking."""
import json, os, sqlite3, sys, time, urllib.request, uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ["DATA_DIR"], "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS bookings(id TEXT PRIMARY KEY, seat, state, expires);
CREATE TABLE IF NOT EXISTS seats(seat TEXT PRIMARY KEY, booking);"""

@contextmanager
def tx():
    with closing(sqlite3.connect(DB, timeout=30)) as db, db:
        db.execute("BEGIN IMMEDIATE")
        yield lambda query, *args: db.execute(query, args).fetchall()

def hold(id, seat):
    with tx() as q:
        if q("INSERT OR IGNORE INTO bookings VALUES(?,?,'held',?) RETURNING id", id, seat, time.time() + 15 * 60):
            q("INSERT INTO seats VALUES(?,?)", seat, id)

def paid(id):
    with tx() as q:
        seat = q("SELECT seat FROM bookings WHERE id=?", id)[0][0]
        if REPAIRED and not q("SELECT 1 FROM seats WHERE booking=?", id):
            q("UPDATE bookings SET state='refund_due' WHERE id=?", id)
            return {"state": "refund_due"}
        q("INSERT OR REPLACE INTO seats VALUES(?,?)", seat, id)
        q("UPDATE bookings SET state='confirmed' WHERE id=?", id)
    return {"state": "confirmed"}

def clean():
    with tx() as q:
        for (id,) in q("UPDATE bookings SET state='expired' WHERE state='held' AND expires<? RETURNING id", time.time()):
            q("DELETE FROM seats WHERE booking=?", id)

ROUTES = {"/hold": hold, "/paid": paid}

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
if sys.argv[1:] == ["clean"]:
    sys.exit(clean())
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
