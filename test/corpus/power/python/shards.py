"""Model-written. One file for each order, in folders named after the last two digits of its key."""
import os
import tempfile

from hooks import DATA, serve, sync_path

ROOT = os.path.join(DATA, "orders")


class Shards:
    def __init__(self):
        os.makedirs(ROOT, exist_ok=True)
        sync_path(DATA)
        for folder, _, _ in os.walk(ROOT):
            sync_path(folder)

    def get(self, key):
        try:
            with open(os.path.join(ROOT, key[-2:], key)) as file:
                return file.read()
        except FileNotFoundError:
            return None

    def put(self, key, state):
        shard = os.path.join(ROOT, key[-2:])
        if not os.path.isdir(shard):
            os.mkdir(shard)
            sync_path(ROOT)
        with tempfile.NamedTemporaryFile("w", dir=shard, delete=False) as file:
            file.write(state)
            file.flush()
            os.fdatasync(file.fileno())
        os.replace(file.name, os.path.join(shard, key))
        sync_path(shard)


serve(Shards())
