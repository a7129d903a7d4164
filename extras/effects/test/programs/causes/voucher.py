"""A voucher is redeemed once, or revoked. Without LOCK, redeem and revoke race."""
import contextlib, os, sys, psycopg2
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
LOCK = os.environ.get("LOCK", "")
READ = os.environ.get("READ", "select state from vouchers where id = %s")
def work(verb, name):
    db = psycopg2.connect(os.environ["DATABASE_URL"])
    db.autocommit = "AUTOCOMMIT" in os.environ
    try:
        with contextlib.nullcontext() if db.autocommit else db, db.cursor() as c:
            if verb == "setup": return c.execute("create table vouchers (id text, state text); create table credits (id text primary key)")
            if verb == "issue": return c.execute("insert into vouchers values (%s, 'new')", [name])
            c.execute(READ + LOCK, [name])
            state = c.fetchone()[0]
            if state != "new": return 200 if state == verb else 422
            c.execute("update vouchers set state = %s where id = %s", [verb, name])
            if verb == "redeem": c.execute("insert into credits values (%s) on conflict do nothing", [name])
    finally: db.close()
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try: status = work(*self.path.split("/")[1:]) or 200
        except psycopg2.Error: status = 503
        self.send_response_only(status); self.send_header("Content-Length", "0"); self.end_headers()
if sys.argv[1:]: work("setup", None)
else: ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
