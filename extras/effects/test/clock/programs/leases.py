"""Programs with a lease of 30 seconds or a key. FIXED=1 gives the right twin of each."""
import json, os, sys, threading, time, urllib.request as web
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

FIXED = os.environ["FIXED"] == "1"
lock, leases, done, seat, logins = threading.Lock(), {}, {}, {}, []

def charge(order, **headers):
    web.urlopen(web.Request(os.environ["BANK_URL"] + "/charges", f"order={order}".encode(), headers)).read()

def later(work, *given): threading.Thread(target=work, args=given, daemon=True).start()

def heartbeat(order):
    while order not in done:
        leases[order] = time.time() + 30
        time.sleep(10)

def locked(order):
    """Without a heartbeat the lease ends under a slow call."""
    with lock:
        if order in done: return 200
        if leases.get(order, 0) > time.time(): return 409
        leases[order] = time.time() + 30
    if FIXED: later(heartbeat, order)
    charge(order)
    done[order] = True
    return 200

def queued(order):
    """Two workers poll for the job."""
    def work():
        while locked(order) != 200: time.sleep(1)
    later(work), later(work)
    return 202

def remembered(order):
    """It forgets a request after five minutes, or after a day."""
    with lock:
        if done.get(order, 0) < time.time(): charge(order)
        done[order] = time.time() + (86400 if FIXED else 300)
    return 200

def retried(order):
    """It tries again under the same key: after 25 hours, or after one."""
    def work():
        try: charge(order, **{"Idempotency-Key": order})
        except OSError: threading.Timer(3600 if FIXED else 25 * 3600, work).start()
    later(work)
    return 202

def reserve(order):
    if seat.get("until", 0) > time.time() and seat["order"] != order: return 400
    if order not in done: seat.update(order=order, until=time.time() + 600)
    return 200

def confirm(order):
    """The wrong one does not ask whose the seat is by now."""
    if FIXED and seat["order"] != order: return 400
    seat["until"], done[order] = float("inf"), True
    return 200

def login(order):
    logins.append(time.time())
    return 200

def books(order): return 401 if logins[-1] + 3600 < time.time() else 200

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, route, order = self.path.split("/")
        self.send_response_only(globals()[route](order))
        self.end_headers()
        is_held = seat.get("order") == order and seat["until"] > time.time()
        self.wfile.write(json.dumps({"state": "sold" if order in done else "held" if is_held else "free"}).encode())
    do_GET = do_POST

ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
