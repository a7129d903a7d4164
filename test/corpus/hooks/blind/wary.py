"""HTTP hooks that turn away overlapping calls of a key, note final facts on disk, and leave a repeated post to lookup."""
import os
import threading

from wire import STATUS, act, call, serve_http

locks = {}


def note(f, fact):
    return os.path.join(os.environ["FINALITY_DATA_DIR"], f"{f['key']}.{fact}")


def noted(f, fact):
    return os.path.exists(note(f, fact))


def final(f, fact):
    """Notes what the provider has confirmed and cannot take back. A lost note costs only a request."""
    open(note(f, fact), "w").close()
    return "done"


def ask(*request):
    return call(*request, timeout=1.5)


def put(f):
    return ask("PUT", "/holds/" + f["key"], {**act(f), "seconds": f["seconds"]})[0]


def reserve(f):
    if noted(f, "released"):
        return "refused"
    status = put(f)
    if status == 201 or (status == 200 and ask("GET", "/holds/" + f["key"]) == (200, "held")):
        return "done " + f["key"].ljust(512, "x")
    return {402: "refused", 410: "refused", 429: "not-now"}.get(status, "unknown")


def post(f):
    # "A repeat is done, or unknown if lookup then finds it."
    if lookup(f) != "absent":
        return "unknown"
    body = {**act(f), "order": f["key"], "hold": f["key"]}
    status, _ = ask("POST", "/charges", body, {"Idempotency-Key": f["key"]})
    if status in (200, 201):
        return final(f, "paid")
    return "refused" if status in (402, 410) else "unknown"


def release(f):
    if noted(f, "released"):
        return "done"
    status = ask("DELETE", "/holds/" + f["key"])[0]
    if status == 404:
        put(f)
        status = ask("DELETE", "/holds/" + f["key"])[0]
    return final(f, "released") if status in (200, 410) else "unknown"


def lookup(f):
    if noted(f, "paid"):
        return "done"
    return {200: "done", 404: "absent"}.get(ask("GET", "/charges/" + f["key"])[0], "unknown")


def alone(hook):
    def guarded(f):
        lock = locks.setdefault(f["key"], threading.Lock())
        if not lock.acquire(blocking=False):
            return "not-now"
        try:
            return hook(f)
        finally:
            lock.release()

    return guarded


serve_http(
    {hook.__name__: alone(hook) for hook in (reserve, post, release, lookup)},
    status={**STATUS, "done": 201, "unknown": 409},
)
