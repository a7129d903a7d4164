"""Ways to keep one JSON record per saga. Each write is whole or absent after a kill."""
from __future__ import annotations

import json
import os


def replace(path: str, text: str) -> None:
    with open(path + ".new", "w") as file:
        file.write(text)
    os.replace(path + ".new", path)


class Files:
    """A file per saga."""

    def __init__(self, folder: str) -> None:
        self.folder = folder

    def load(self) -> list[dict]:
        records = []
        for name in sorted(os.listdir(self.folder)):
            if name.endswith(".saga"):
                with open(f"{self.folder}/{name}") as file:
                    records.append(json.load(file))
        return records

    def put(self, number: int, record: dict) -> None:
        replace(f"{self.folder}/{number:06}.saga", json.dumps(record))


class AppendLog:
    """One growing file; the last whole line of a saga counts."""

    def __init__(self, folder: str) -> None:
        self.file = open(folder + "/sagas.log", "a+b")

    def load(self) -> list[dict]:
        self.file.seek(0)
        data = self.file.read()
        data = data[:data.rfind(b"\n") + 1]
        self.file.truncate(len(data))
        latest = dict(line.split(b" ", 1) for line in data.splitlines())
        return [json.loads(text) for text in latest.values()]

    def put(self, number: int, record: dict) -> None:
        self.file.write(f"{number} {json.dumps(record)}\n".encode())
        self.file.flush()


class Snapshot:
    """All sagas in one file that is written anew each time."""

    def __init__(self, folder: str) -> None:
        self.path = folder + "/all.json"
        self.texts: dict[int, str] = {}

    def load(self) -> list[dict]:
        if not os.path.exists(self.path):
            return []
        with open(self.path) as file:
            records = json.load(file)
        self.texts = {r["number"]: json.dumps(r) for r in records}
        return records

    def put(self, number: int, record: dict) -> None:
        self.texts[number] = json.dumps(record)
        replace(self.path, "[" + ",".join(self.texts.values()) + "]")


class Table:
    """A table in SQLite."""

    def __init__(self, folder: str) -> None:
        import _sqlite3
        self.db = _sqlite3.connect(folder + "/sagas.db", isolation_level=None)
        self.db.execute("pragma synchronous=off")
        self.db.execute("create table if not exists sagas(number integer primary key, record text)")

    def load(self) -> list[dict]:
        return [json.loads(row[0]) for row in self.db.execute("select record from sagas order by number")]

    def put(self, number: int, record: dict) -> None:
        self.db.execute("replace into sagas values(?, ?)", (number, json.dumps(record)))
