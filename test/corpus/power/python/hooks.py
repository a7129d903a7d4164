"""Model-written. The four hooks on stdio, over a store with get(key) and put(key, state)."""
import os
import sys
from urllib.parse import parse_qs

DATA = os.environ["FINALITY_DATA_DIR"]


def sync_path(path):
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def answer(store, hook, key):
    state = store.get(key)
    if hook == "reserve":
        if state is None:
            store.put(key, "held")
        return "refused" if state == "void" else "done hold-" + key
    if hook == "post":
        if state == "held":
            store.put(key, "paid")
        return "done pay-" + key if state in ("held", "paid") else "refused"
    if hook == "release":
        if state in (None, "held"):
            store.put(key, "void")
        return "unknown" if state == "paid" else "done"
    return "done pay-" + key if state == "paid" else "absent"


def serve(store):
    for line in sys.stdin:
        number, hook, form = line.split()
        print(number, answer(store, hook, parse_qs(form)["key"][0]), flush=True)
