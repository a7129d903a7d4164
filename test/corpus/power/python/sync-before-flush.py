"""Model-written. A journal behind a buffered file."""
import json
import os

from hooks import DATA, serve, sync_path


class Ledger:
    def __init__(self):
        self.states = {}
        self.file = open(os.path.join(DATA, "journal.log"), "a+b")
        self.file.seek(0)
        whole = 0
        for line in self.file:
            try:
                record = json.loads(line[:line.index(b"\n")])
            except ValueError:
                break
            self.states[record["key"]] = record["state"]
            whole += len(line)
        self.file.truncate(whole)
        os.fsync(self.file.fileno())
        sync_path(DATA)

    def get(self, key):
        return self.states.get(key)

    def put(self, key, state):
        self.file.write(json.dumps({"key": key, "state": state}).encode() + b"\n")
        os.fsync(self.file.fileno())
        self.file.flush()
        self.states[key] = state


serve(Ledger())
