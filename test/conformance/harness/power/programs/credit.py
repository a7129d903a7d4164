"""A command that books a credit in SQLite, or lists it: python3 credit.py add|list FOLDER ORDER SYNCHRONOUS."""
import json, sqlite3, sys

verb, folder, order, synchronous = sys.argv[1:]
database = sqlite3.connect(folder + "/wallet.db", isolation_level=None)
database.executescript(f"PRAGMA synchronous = {synchronous}; CREATE TABLE IF NOT EXISTS credits (id TEXT PRIMARY KEY)")
if verb == "add":
    database.execute("INSERT OR IGNORE INTO credits VALUES (?)", (order,))
else:
    print(json.dumps([{"id": found} for (found,) in database.execute("SELECT id FROM credits WHERE id = ?", (order,))]))
