"""Refunds a return at a provider without keys. Exit 0: refunded, 2: declined, 4: ask a person."""
import http.client, json, os, sys, time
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


ticket, journal = sys.argv[1:3]
REFUNDS = os.environ["PSP_URL"] + "/refunds"


def note(word):
    with open(journal, "a") as file:
        file.write(word + "\n")
        file.flush()
        os.fsync(file.fileno())


def send():
    if VARIANT != "journal-after-call":
        note("sending")
    status, _ = call("POST", REFUNDS, {"ticket": ticket, "amount": 1999})
    state = {200: "refunded", 402: "declined"}.get(status, "sending")
    note(state)
    return state


def look_up():
    for _ in range(3):
        status, answer = call("GET", f"{REFUNDS}?ticket={ticket}")
        if status == 200:
            return answer["data"]
        time.sleep(0.01)
    return None


lines = open(journal).read().split() if os.path.exists(journal) else []
state = lines[-1] if lines else send()
if lines and state == "sending" and VARIANT == "intent-counts-as-sent":
    state = "refunded"
if state == "sending":
    found = look_up()
    if found:
        state = "refunded"
        note(state)
    elif found == [] and VARIANT == "resend-when-not-found":
        state = send()
    elif found is None and VARIANT == "lookup-outage-fails":
        state = "declined"
if state != "refunded":
    sys.exit(2 if state == "declined" else 4)
for _ in range(2):
    status, _ = call("POST", os.environ["MAIL_URL"] + "/messages",
                     {"ticket": ticket, "template": "refunded"}, {"Idempotency-Key": ticket + "-mail"})
    if status in (200, 402):
        break
