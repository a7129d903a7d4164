"""Wrong under every PRAGMA: the mark and the credit are two transactions of SQLite."""
import json, os, sqlite3
from http.server import BaseHTTPRequestHandler, HTTPServer

database = sqlite3.connect(os.environ['DATA'] + '/shop.db', isolation_level=None)
database.execute('pragma ' + os.environ['PRAGMA'])
database.executescript('create table if not exists seen (id primary key); create table if not exists credit (id)')

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        if database.execute('insert or ignore into seen values (?)', [self.path]).rowcount:
            database.execute('insert into credit values (?)', [self.path])
        self.respond({})

    def do_GET(self):
        self.respond(database.execute('select id from credit where id = ?', [self.path]).fetchall())

    def respond(self, body):
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

HTTPServer(('127.0.0.1', int(os.environ['PORT'])), Handler).serve_forever()
