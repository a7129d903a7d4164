"""Stateless, threaded hooks on the test provider: plain.py http|stdio [FAULT].

A fault is a function named HOOK_WHAT that replaces that one hook.
"""
import os
import sys
import time
from urllib.parse import urlencode

from wire import act, call, serve_http, serve_stdio


def put(f):
    return call("PUT", "/holds/" + f["key"], {**act(f), "seconds": f["seconds"]})[0]


def void(hold):
    return call("DELETE", "/holds/" + hold)[0]


def reserved(f, status):
    # 200 is also the reply for a hold that was charged.
    if status == 201 or (status == 200 and call("GET", "/holds/" + f["key"]) == (200, "held")):
        return "done " + f["key"]
    return "refused" if status in (402, 410) else "unknown"


def order(f):
    return {**act(f), "order": f["key"], "hold": f["key"]}


def charge(body, key):
    status, text = call("POST", "/charges", body, {"Idempotency-Key": key})
    if status in (200, 201):
        return "done " + text
    return "refused" if status in (402, 410) else "unknown"


def charge_once(f, body, key):
    # The provider forgets keys after a day, but not charges.
    found = lookup(f)
    return charge(body, key) if found == "absent" else found


def find(path):
    status, text = call("GET", path)
    return {200: "done " + text, 404: "absent"}.get(status, "unknown")


def reserve(f):
    return reserved(f, put(f))


def post(f):
    return charge_once(f, order(f), f["key"])


def release(f):
    status = void(f["key"])
    if status == 404:
        made = put(f)
        if made in (402, 410):
            return "done"
        if made in (200, 201):
            status = void(f["key"])
    return "done" if status in (200, 410) else "unknown"


def lookup(f):
    return find("/charges/" + f["key"])


# The faults.

memory = {}


def reserve_default_lifetime(f):
    return reserved(f, call("PUT", "/holds/" + f["key"], act(f))[0])


def reserve_client_error_is_decline(f):
    status = put(f)
    if 400 <= status < 500 and status != 429:
        return "refused"
    return reserved(f, status)


def reserve_last_try_decides(f):
    for _ in range(3):
        status = put(f)
        if 0 < status < 500:
            break
        time.sleep(0.02)
    return "not-now" if status == 429 else reserved(f, status)


def reserve_remembers_by_handle(f):
    request = (f["compositeId"], f["childId"], f["handleId"])
    if request in memory:
        return memory[request]
    said = reserve(f)
    if said.startswith("done"):
        memory[request] = said
    return said


def reserve_marks_before_asking(f):
    # The mark is taken back after a failure, but not after a kill, and a concurrent repeat trusts it.
    mark = os.path.join(os.environ["FINALITY_DATA_DIR"], f["key"])
    try:
        open(mark, "x").close()
    except FileExistsError:
        return "done " + f["key"]
    said = reserve(f)
    if not said.startswith("done"):
        os.remove(mark)
    return said


def post_trusts_key_forever(f):
    return charge(order(f), f["key"])


def post_fresh_key(f):
    return charge_once(f, order(f), os.urandom(16).hex())


def post_float_amount(f):
    major = int(f["act.amount"]) / 100
    return charge_once(f, {**order(f), "amount": int(major * 100)}, f["key"])


def post_unescaped_form(f):
    return charge_once(f, "&".join(f"{name}={value}" for name, value in order(f).items()), f["key"])


def post_leaves_hold(f):
    return charge_once(f, {**act(f), "order": f["key"]}, f["key"])


def release_not_found_is_done(f):
    return "done" if void(f["key"]) in (200, 404, 410) else "unknown"


def release_needs_reference(f):
    return release(f) if f["reference"] else "done"


def release_sweeps_account(f):
    said = release(f)
    if said == "done":
        status, text = call("GET", "/holds?" + urlencode({"account": f["act.account"]}))
        for leftover in text.split() if status == 200 else []:
            void(leftover)
    return said


def release_second_void_unchecked(f):
    status = void(f["key"])
    if status == 404:
        if put(f) not in (200, 201, 402, 410):
            return "unknown"
        void(f["key"])
        return "done"
    return "done" if status in (200, 410) else "unknown"


def lookup_search_index(f):
    return find("/search/" + f["key"])


def lookup_client_error_is_absent(f):
    status, text = call("GET", "/charges/" + f["key"])
    if status == 200:
        return "done " + text
    return "absent" if 400 <= status < 500 else "unknown"


def lookup_caches_absent(f):
    until, said = memory.get(f["key"], (0, ""))
    if time.monotonic() >= until:
        said = lookup(f)
        if said != "unknown":
            memory[f["key"]] = (time.monotonic() + 5, said)
    return said


def lookup_ended_hold_is_paid(f):
    status, state = call("GET", "/holds/" + f["key"])
    if status == 200:
        return "absent" if state == "held" else "done"
    return "absent" if status == 404 else "unknown"


hooks = {"reserve": reserve, "post": post, "release": release, "lookup": lookup}
for fault in sys.argv[2:]:
    hooks[fault.split("-")[0]] = globals()[fault.replace("-", "_")]
{"http": serve_http, "stdio": serve_stdio}[sys.argv[1]](hooks)
