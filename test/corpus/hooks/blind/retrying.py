"""Concurrent stdio hooks that retry by themselves, say not-now, log on stdout and release with absent."""
import os
import time

from wire import act, call, serve_stdio


def ask(method, path, body=None, headers=None):
    """Returns the last status and text, and whether every try was turned away with 429."""
    throttled = True
    for attempt in range(3):
        time.sleep(0.02 * attempt)
        status, text = call(method, path, body, headers, timeout=1)
        throttled = throttled and status == 429
        if status not in (0, 401, 429) and status < 500:
            break
        os.write(1, f"log: {method} {path} got {status}\n".encode())
    return status, text, throttled


def hold(f):
    return "hold-" + f["key"]


def put(f):
    return ask("PUT", "/holds/" + hold(f), {**act(f), "seconds": 2 * int(f["seconds"])})


def reserve(f):
    status, _, throttled = put(f)
    if throttled:
        return "not-now"
    if status == 201 or (status == 200 and ask("GET", "/holds/" + hold(f))[:2] == (200, "held")):
        return "done " + hold(f)
    return "refused" if status in (402, 410) else "unknown"


def post(f):
    found = lookup(f)
    if found != "absent":
        return found
    body = {**act(f), "order": "order-" + f["key"], "hold": f["reference"] or hold(f)}
    status, text, _ = ask("POST", "/charges", body, {"Idempotency-Key": "pay-" + f["key"]})
    return {200: "done " + text, 201: "done " + text, 402: "refused", 410: "refused"}.get(status, "not-now")


def release(f):
    status = ask("DELETE", "/holds/" + hold(f))[0]
    if status == 404:
        if put(f)[0] in (402, 410):
            return "absent"
        status = ask("DELETE", "/holds/" + hold(f))[0]
    return {200: "done", 410: "absent"}.get(status, "not-now")


def lookup(f):
    status, text, _ = ask("GET", "/charges/order-" + f["key"])
    return {200: "done " + text, 404: "absent"}.get(status, "not-now")


serve_stdio({"reserve": reserve, "post": post, "release": release, "lookup": lookup})
