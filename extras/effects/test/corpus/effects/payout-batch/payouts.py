"""Pays the sellers of a batch. Exit 0: all paid, 3: some rejected, 75: run again."""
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


batch, folder = sys.argv[1:3]
SELLERS = {"north": 12000, "south": 8400, "west": 560}


def mark(name):
    open(os.path.join(folder, name), "w").close()


def marked(name):
    return os.path.exists(os.path.join(folder, name))


def pay(seller, suffix=""):
    reference = f"{batch}-{seller}"
    for attempt in range(3):
        key = reference + suffix + (f"-{attempt}" if VARIANT == "attempt-in-key" else "")
        status, _ = call("POST", os.environ["BANK_URL"] + "/payouts",
                         {"reference": reference, "amount": SELLERS[seller]}, {"Idempotency-Key": key})
        if status in (200, 402):
            return "paid" if status == 200 else "rejected"
        time.sleep(0.01)
    return "open"


results = []
for seller in SELLERS:
    if marked(seller + ".done"):
        continue
    if VARIANT == "ticked-before-sending":
        mark(seller + ".done")
    result = pay(seller)
    if result == "open" and VARIANT == "requeued-as-new":
        result = pay(seller, "-requeued")
    if result == "paid" or (result == "rejected" and VARIANT == "rejection-forgotten"):
        mark(seller + ".done")
    results.append(result)
sys.exit(75 if "open" in results else 3 if "rejected" in results else 0)
