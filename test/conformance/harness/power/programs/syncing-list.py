"""Lists the entry of one key in the books of `ledger.py append`. Like many a store, it syncs the file when it opens it."""
import json, os, sys

with open(os.path.join(os.environ["FINALITY_DATA_DIR"], "books"), "a+") as file:
    os.fsync(file.fileno())
    file.seek(0)
    books = dict(json.loads(line) for line in file)
print(json.dumps([{"id": key, "state": state} for key, state in books.items() if key == sys.argv[1]]))
