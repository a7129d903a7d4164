"""Appointment booking with confirmation by email."""
import json, os, re, secrets, sqlite3, sys, traceback, urllib.request
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPAIRED = os.environ.get("TWIN") == "repaired"
DB = os.path.join(os.environ.get("DATA_DIR", "."), "app.db")
SCHEMA = """
CREATE TABLE IF NOT EXISTS slots (id TEXT PRIMARY KEY);
CREATE TABLE IF NOT EXISTS bookings (id TEXT PRIMARY KEY, slot TEXT, email TEXT, token TEXT UNIQUE, status TEXT, mailed INT DEFAULT 0);"""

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
    request = urllib.request.Request(os.environ["MAIL_URL"] + path, json.dumps(payload).encode(), {"Content-Type": "application/json", "Idempotency-Key": key})
    with urllib.request.urlopen(request, timeout=10) as reply:
        return json.load(reply)

FREE = "SELECT id FROM slots WHERE id NOT IN (SELECT slot FROM bookings WHERE status = 'confirmed')"

def require_free(db, slot):
    if not db.execute(FREE + " AND id = ?", (slot,)).fetchone():
        raise Refused(409, "slot not available")

def add_slot(body):
    with transaction() as db:
        db.execute("INSERT OR IGNORE INTO slots VALUES (?)", need(body, slot=str))
    return {"slot": body["slot"]}

def free_slots(_):
    with transaction() as db:
        return {"free": [row["id"] for row in db.execute(FREE + " ORDER BY id")]}

def request_booking(body):
    key, slot, email = need(body, id=str, slot=str, email=str)
    if not re.fullmatch(r"[\w-]{1,64}", key, re.ASCII):
        raise Refused(400, "bad id")
    with transaction() as db:
        if not db.execute("SELECT 1 FROM bookings WHERE id = ?", (key,)).fetchone():
            require_free(db, slot)
            db.execute("INSERT INTO bookings VALUES (?, ?, ?, ?, 'unconfirmed', 0)", (key, slot, email, secrets.token_hex(16)))
        booking = db.execute("SELECT * FROM bookings WHERE id = ?", (key,)).fetchone()
    if (booking["slot"], booking["email"]) != (slot, email):
        raise Refused(409, "id already used with other values")
    if not booking["mailed"]:
        call("/messages", f"confirm-{key}", {"to": email, "template": "confirm", "booking_id": key, "slot": slot, "token": booking["token"]})
        with transaction() as db:
            db.execute("UPDATE bookings SET mailed = 1 WHERE id = ?", (key,))
    return {"id": key, "slot": slot, "status": booking["status"]}

def respond(body, action):
    status = {"confirm": "confirmed", "cancel": "cancelled"}[action]
    with transaction() as db:
        booking = db.execute("SELECT * FROM bookings WHERE token = ?", need(body, token=str)).fetchone()
        if not booking:
            raise Refused(404, "no such booking")
        if action == "confirm" and booking["status"] == "cancelled":
            raise Refused(409, "booking was cancelled")
        if REPAIRED and action == "confirm" and booking["status"] == "unconfirmed":
            require_free(db, booking["slot"])
        db.execute("UPDATE bookings SET status = ? WHERE id = ?", (status, booking["id"]))
    return {"id": booking["id"], "slot": booking["slot"], "status": status}

ROUTES = [("GET /health", lambda _: {"ok": True}), ("POST /slots", add_slot), ("GET /slots", free_slots),
          ("POST /bookings", request_booking), ("POST /(confirm|cancel)", respond)]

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
