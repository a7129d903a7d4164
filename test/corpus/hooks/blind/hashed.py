"""One call at a time over stdio. Hashed ids, JSON requests, no references; the hold's state is the truth."""
import hashlib
import json

from wire import call, serve_stdio


def name(f, purpose):
    return hashlib.sha256(f"{purpose}:{f['key']}".encode()).hexdigest()


def ask(method, path, body=None, **headers):
    head = {"Content-Type": "application/json"} if body else {}
    head.update({key.replace("_", "-"): value for key, value in headers.items()})
    # A short timeout, because every other call waits behind this one.
    return call(method, path, json.dumps(body) if body else None, head, timeout=1)


def hold(f):
    return "/holds/" + name(f, "hold")


def put(f):
    return ask("PUT", hold(f), {**json.loads(f["act"]), "seconds": int(f["seconds"]) + 600})[0]


def state(f):
    status, text = ask("GET", hold(f))
    return {200: text, 404: "none"}.get(status)


def reserve(f):
    if put(f) in (402, 410):
        return "refused"
    return {"held": "done", "declined": "refused"}.get(state(f), "unknown")


def post(f):
    found = lookup(f)
    if found != "absent":
        return found
    body = {**json.loads(f["act"]), "order": name(f, "order"), "hold": name(f, "hold")}
    status, _ = ask("POST", "/charges", body, Idempotency_Key=name(f, "charge"))
    return {200: "done", 201: "done", 402: "refused", 410: "refused"}.get(status, "unknown")


def release(f):
    # Always makes the hold first, so that the void has something to end.
    if put(f) in (402, 410):
        return "done"
    return "done" if ask("DELETE", hold(f))[0] in (200, 410) else "unknown"


def lookup(f):
    # Every charge names its hold, so the hold is charged exactly if the effect exists.
    found = state(f)
    if found == "charged":
        return "done"
    return "absent" if found in ("none", "held", "voided", "declined") else "unknown"


serve_stdio({"reserve": reserve, "post": post, "release": release, "lookup": lookup}, threaded=False)
