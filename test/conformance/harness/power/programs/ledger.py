"""Hooks over stdio on books of their own: python3 ledger.py WAY [FOLDER]. The ways differ only in how they store."""
import json, mmap, os, sqlite3, sys
from urllib.parse import parse_qsl

KIND, *DETAILS = sys.argv[1].split("-")
FOLDER = sys.argv[2] if len(sys.argv) > 2 else os.environ["FINALITY_DATA_DIR"]
PATH = os.path.join(FOLDER, "books")


def sync(path):
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def by_rename():
    """rename, rename-file, rename-file-folder: what is synced."""
    def save(_key):
        with open(PATH + ".new", "w") as file:
            json.dump(books, file)
        if "file" in DETAILS:
            sync(PATH + ".new")
        os.replace(PATH + ".new", PATH)
        if "folder" in DETAILS:
            sync(FOLDER)
    return json.load(open(PATH)) if os.path.exists(PATH) else {}, save


def in_sqlite():
    """sqlite-JOURNAL_MODE-SYNCHRONOUS."""
    database = sqlite3.connect(PATH, isolation_level=None)
    database.execute(f"PRAGMA synchronous = {DETAILS[1]}")
    database.execute(f"PRAGMA journal_mode = {DETAILS[0]}")
    database.execute("CREATE TABLE IF NOT EXISTS books (key TEXT PRIMARY KEY, state TEXT)")
    save = lambda key: database.execute("REPLACE INTO books VALUES (?, ?)", (key, books[key]))
    return dict(database.execute("SELECT * FROM books")), save


def by_append():
    """append, append-dsync; append-fsync trusts its last line, which a cut may have torn."""
    descriptor = os.open(PATH, os.O_WRONLY | os.O_CREAT | os.O_APPEND | (os.O_DSYNC if "dsync" in DETAILS else 0))
    sync(FOLDER)

    def save(key):
        os.write(descriptor, (json.dumps([key, books[key]]) + "\n").encode())
        if "fsync" in DETAILS:
            os.fsync(descriptor)
    return dict(json.loads(line) for line in open(PATH)), save


def in_a_mapping():
    """mmap, mmap-msync. No record crosses a block."""
    descriptor = os.open(PATH, os.O_RDWR | os.O_CREAT)
    os.ftruncate(descriptor, 1 << 18)
    sync(PATH)
    memory = mmap.mmap(descriptor, 0)
    records = memory.read(memory.find(b"\0")).decode().splitlines()

    def save(key):
        memory.write(f"{key} {books[key]}".ljust(63).encode() + b"\n")
        if "msync" in DETAILS:
            memory.flush()
    return dict(record.split() for record in records), save


books, save = {"rename": by_rename, "sqlite": in_sqlite, "append": by_append, "mmap": in_a_mapping}[KIND]()
NEXT = {("reserve", None): "held", ("post", "held"): "paid", ("release", None): "void", ("release", "held"): "void"}
DONE_IN = {"reserve": ("held", "paid"), "post": ("paid",), "release": ("void",), "lookup": ("paid",)}

for line in sys.stdin:
    number, hook, form = line.split()
    key = dict(parse_qsl(form))["key"]
    state = NEXT.get((hook, books.get(key)))
    if state is not None:
        books[key] = state
        save(key)
    otherwise = "absent" if hook == "lookup" else "refused"
    print(number, "done" if books.get(key) in DONE_IN[hook] else otherwise, flush=True)
