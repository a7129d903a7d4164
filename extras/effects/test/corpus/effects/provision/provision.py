"""Creates a server and its DNS record. Exit 0: ready, 2: rolled back, 4: ask a person, 75: run again."""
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


tenant, path = sys.argv[1:3]
CLOUD, DNS = os.environ["CLOUD_URL"], os.environ["DNS_URL"]
state = json.load(open(path)) if os.path.exists(path) else {}


def save(**changes):
    state.update(changes)
    with open(path + ".new", "w") as file:
        json.dump(state, file)
    os.replace(path + ".new", path)


def create_server():
    token = os.urandom(8).hex() if VARIANT == "token-not-saved" else tenant + "-server"
    for _ in range(3):
        status, server = call("POST", CLOUD + "/servers", {"tenant": tenant, "client_token": token})
        if status == 200:
            return save(server=server["id"])
        if status == 402:
            sys.exit(2)
        time.sleep(0.01)
    sys.exit(75)


def roll_back():
    if VARIANT != "rollback-not-recorded":
        save(rolling_back=True)
    for _ in range(3):
        if call("DELETE", f"{CLOUD}/servers/{state['server']}")[0] in (200, 404):
            sys.exit(2)
        time.sleep(0.01)
    sys.exit(75)


if state.get("rolling_back"):
    roll_back()
if "server" not in state:
    create_server()
for _ in range(3):
    in_doubt = state.get("record_sent", False)
    save(record_sent=True)
    status, _ = call("POST", DNS + "/records", {"tenant": tenant, "target": state["server"]})
    if status == 409 and VARIANT == "conflict-is-failure":
        roll_back()
    if status in (200, 409):
        sys.exit(0)
    if status == 402:
        if in_doubt and VARIANT != "last-answer-decides":
            sys.exit(4)  # an earlier request may still arrive
        roll_back()
    time.sleep(0.01)
sys.exit(75)
