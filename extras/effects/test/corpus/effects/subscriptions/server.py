"""Sells a subscription: charges the card, issues a licence, and refunds if there is none."""
import http.client, http.server, json, os, sqlite3, threading
from urllib.parse import urlsplit

VARIANT = os.environ.get("VARIANT", "right")


def call(method, url, body=None, headers={}):
    """Returns (status, answer); the status is 0 if no whole answer came."""
    parts = urlsplit(url)
    conn = http.client.HTTPConnection(parts.netloc, timeout=10)
    try:
        target = parts.path + ("?" + parts.query if parts.query else "")
        data = None if body is None else json.dumps(body).encode()
        conn.request(method, target, data, {"Content-Type": "application/json", **headers})
        res = conn.getresponse()
        return res.status, json.loads(res.read())
    except (OSError, ValueError, http.client.HTTPException):
        return 0, None
    finally:
        conn.close()


BILLING, LICENCES = os.environ["BILLING_URL"], os.environ["LICENCES_URL"]
lock = threading.Lock()
db = sqlite3.connect(os.environ["DB_FILE"], isolation_level=None, check_same_thread=False)
db.execute("pragma synchronous = off")
db.execute("create table if not exists subs (key text primary key, id text, body text, state text, charge text)")


class Unclear(Exception):
    pass


def post(url, key, body):
    for _ in range(2):
        status, answer = call("POST", url, body, {"Idempotency-Key": key})
        if status in (200, 402):
            return answer if status == 200 else None
    raise Unclear


def subscribe(key, text):
    body = json.loads(text)
    new = db.execute("insert or ignore into subs values (?, ?, ?, 'new', null)", (key, os.urandom(8).hex(), text)).rowcount
    sub, known, state, charge = db.execute("select id, body, state, charge from subs where key = ?", (key,)).fetchone()
    if known != text:
        return 422, {"error": "key reused"}

    def move(to):
        db.execute("update subs set state = ?, charge = ? where key = ?", (to, charge, key))
        return to

    if not new and state == "charged" and VARIANT == "paid-means-active":
        state = move("active")
    if not new and state == "refunding" and VARIANT == "refund-not-resumed":
        state = move("declined")
    if state == "new":
        try:
            paid = post(BILLING + "/charges", sub + "-charge", body)
        except Unclear:
            if VARIANT != "timeout-is-decline":
                raise
            paid = None
        charge = paid["id"] if paid else None
        state = move("charged" if paid else "declined")
    if state == "charged":
        licence = post(LICENCES + "/licences", sub + "-licence", {"order": body["order"]})
        state = move("active" if licence else "refunding")
    if state == "refunding":
        refund_key = os.urandom(8).hex() if VARIANT == "refund-key-random" else sub + "-refund"
        post(BILLING + "/refunds", refund_key, {"order": body["order"], "charge": charge})
        state = move("declined")
    return (201 if state == "active" else 402), {"id": sub, "status": state}


class Handler(http.server.BaseHTTPRequestHandler):
    def reply(self, status, answer):
        data = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def read_body(self):
        if self.headers.get("Transfer-Encoding") != "chunked":
            return self.rfile.read(int(self.headers.get("Content-Length", 0)))
        data = b""
        while True:
            size = int(self.rfile.readline(), 16)
            data += self.rfile.read(size + 2)[:size]
            if not size:
                return data

    def do_GET(self):
        self.reply(200 if self.path == "/health" else 404, {})

    def do_POST(self):
        text, key = self.read_body().decode(), self.headers.get("Idempotency-Key")
        if self.path != "/subscriptions" or not key:
            return self.reply(400, {"error": "bad request"})
        try:
            with lock:
                result = subscribe(key, text)
        except Unclear:
            result = 503, {"error": "try again"}
        self.reply(*result)

    def log_message(self, *args):
        pass


http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
