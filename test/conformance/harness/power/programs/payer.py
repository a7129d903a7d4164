"""Charges an order under a random key that it keeps in SQLite: python3 payer.py FOLDER ORDER SYNCHRONOUS."""
import http.client, json, os, sqlite3, sys, uuid

folder, order, synchronous = sys.argv[1:]
database = sqlite3.connect(folder + "/keys.db", isolation_level=None)
database.execute(f"PRAGMA synchronous = {synchronous}")
database.execute("PRAGMA journal_mode = WAL")
database.execute("CREATE TABLE IF NOT EXISTS keys (id TEXT PRIMARY KEY, key TEXT)")
database.execute("INSERT OR IGNORE INTO keys VALUES (?, ?)", (order, uuid.uuid4().hex))
(key,) = database.execute("SELECT key FROM keys WHERE id = ?", (order,)).fetchone()

bank = http.client.HTTPConnection(os.environ["BANK_URL"].split("/")[2], timeout=5)
bank.request("POST", "/charges", json.dumps({"order": order}), {"Idempotency-Key": key, "Content-Type": "application/json"})
sys.exit(0 if bank.getresponse().status < 300 else 75)
