"""A service on SQLite that books a credit and remembers its key: python3 wallet.py FOLDER SYNCHRONOUS one-commit|two-commits."""
import json, os, sqlite3, sys
from http.server import BaseHTTPRequestHandler, HTTPServer

folder, synchronous, commits = sys.argv[1:]
database = sqlite3.connect(folder + "/wallet.db")
database.executescript(f"""PRAGMA journal_mode = WAL; PRAGMA synchronous = {synchronous};
    CREATE TABLE IF NOT EXISTS credits (id TEXT); CREATE TABLE IF NOT EXISTS seen (id TEXT)""")


class Wallet(BaseHTTPRequestHandler):
    def do_PUT(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if database.execute("SELECT 1 FROM seen WHERE id = ?", (self.path,)).fetchone() is None:
            database.execute("INSERT INTO credits VALUES (?)", (self.path,))
            if commits == "two-commits":
                database.commit()
            database.execute("INSERT INTO seen VALUES (?)", (self.path,))
            database.commit()
        self.answer({"id": self.path.split("/")[-1]})

    def do_GET(self):
        self.answer([{"id": row} for (row,) in database.execute("SELECT rowid FROM credits WHERE id = ?", (self.path,))])

    def answer(self, body):
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Wallet).serve_forever()
