"""Post-only hooks on a serial HTTP server: direct.py [post-no-reply-is-refusal]."""
import sys

from wire import act, call, serve_http


def post(f):
    found = lookup(f)
    if found != "absent":
        return found
    status, text = call("POST", "/charges", {**act(f), "order": f["key"]}, {"Idempotency-Key": f["key"]}, timeout=1)
    if status == 0 and "post-no-reply-is-refusal" in sys.argv:
        return "refused"
    return {200: "done " + text, 201: "done " + text, 402: "refused"}.get(status, "unknown")


def lookup(f):
    status, text = call("GET", "/charges/" + f["key"], timeout=1)
    return {200: "done " + text, 404: "absent"}.get(status, "unknown")


serve_http({"post": post, "lookup": lookup}, threaded=False)
