"""Four ways to keep tables over a SIGKILL and a loss of power. Each put is atomic; None deletes."""
import json
import os
from collections import defaultdict
from collections.abc import Iterable

from proofs import sha256


def sync(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def replace_file(path: str, value: object) -> None:
    with open(path + ".new", "w") as file:
        file.write(json.dumps(value))
    sync(path + ".new")
    os.replace(path + ".new", path)
    sync(os.path.dirname(path))


class Store:
    def __init__(self, folder: str) -> None:
        os.makedirs(folder, exist_ok=True)
        self.folder = folder
        self.tables: dict[str, dict] = defaultdict(dict)
        for row in self.load():
            self.remember(*row)

    def __getitem__(self, table: str) -> dict:
        return self.tables[table]

    def remember(self, table: str, key: str, value: object) -> None:
        """Changes the copy in memory alone."""
        if value is None:
            self.tables[table].pop(key, None)
        else:
            self.tables[table][key] = value

    def put(self, table: str, key: str, value: object) -> None:
        self.remember(table, key, value)
        self.write([table, key, value])

    def load(self) -> Iterable[list]:
        raise NotImplementedError

    def write(self, row: list) -> None:
        raise NotImplementedError


class Journal(Store):
    """Appends a line for each change, and cuts off a torn last line at the start."""

    def load(self) -> Iterable[list]:
        self.file = open(os.path.join(self.folder, "journal"), "a+b")
        sync(self.folder)
        self.file.seek(0)
        data = self.file.read()
        self.file.truncate(data.rfind(b"\n") + 1)
        return [json.loads(line) for line in data.split(b"\n")[:-1]]

    def write(self, row: list) -> None:
        self.file.write(json.dumps(row).encode() + b"\n")
        self.file.flush()
        os.fsync(self.file.fileno())


class Snapshot(Store):
    """Replaces one file that holds everything."""

    def load(self) -> Iterable[list]:
        self.path = os.path.join(self.folder, "snapshot")
        if not os.path.exists(self.path):
            return []
        with open(self.path) as file:
            return json.load(file)

    def write(self, row: list) -> None:
        replace_file(self.path, [[table, *item] for table, items in self.tables.items() for item in items.items()])


class Files(Store):
    """Keeps a file for each row."""

    def load(self) -> Iterable[list]:
        for name in sorted(os.listdir(self.folder)):
            if name.endswith(".row"):
                with open(os.path.join(self.folder, name)) as file:
                    yield json.load(file)

    def write(self, row: list) -> None:
        replace_file(os.path.join(self.folder, sha256(json.dumps(row[:2])) + ".row"), row)


class Sqlite(Store):
    def load(self) -> Iterable[list]:
        import sqlite3

        self.db = sqlite3.connect(os.path.join(self.folder, "sink.db"), isolation_level=None)
        self.db.execute("PRAGMA synchronous = EXTRA")
        self.db.execute("CREATE TABLE IF NOT EXISTS entries (name TEXT PRIMARY KEY, body TEXT)")
        return [json.loads(body) for (body,) in self.db.execute("SELECT body FROM entries")]

    def write(self, row: list) -> None:
        self.db.execute("REPLACE INTO entries VALUES (?, ?)", (json.dumps(row[:2]), json.dumps(row)))
