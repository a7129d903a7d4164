"""Only for the bug lookup-cache: spares the database the lookups of holds that are known to be open.
BUG: a capture in another process does not reach this cache."""
import threading
from collections import defaultdict

import wallet

_open_keys = set()
_locks = defaultdict(threading.Lock)


def reserve(key, **order):
    with _locks[key]:
        outcome = wallet.reserve(key, **order)
        if outcome == "done":
            _open_keys.add(key)
        return outcome


def capture(key):
    with _locks[key]:
        _open_keys.discard(key)
        return wallet.capture(key)


def release(key):
    with _locks[key]:
        _open_keys.discard(key)
        return wallet.release(key)


def lookup(key):
    return "absent" if key in _open_keys else wallet.lookup(key)
