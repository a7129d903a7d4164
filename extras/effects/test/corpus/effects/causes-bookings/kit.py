"""Shared JSON server, database and HTTP client."""
import contextlib, json, os, sqlite3, threading, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
local, routes, config = threading.local(), {}, {}

def connect():
    if config['postgres']:
        import psycopg2
        local.db = psycopg2.connect(os.environ['DATABASE_URL'])
        local.db.autocommit = True
    else:
        local.db = sqlite3.connect(os.environ['DATA_DIR'] + '/app.db', timeout=30, isolation_level=None)
    return contextlib.closing(local.db)

def sql(text, *args):
    cursor = local.db.cursor()
    cursor.execute(text.replace('?', '%s') if config['postgres'] else text, args)
    return cursor

def changed(text, *args):
    return sql(text, *args).rowcount > 0

def value(text, *args):
    rows = sql(text, *args).fetchall()
    return rows[0][0] if rows else None

@contextlib.contextmanager
def transaction():
    sql('BEGIN' if config['postgres'] else 'BEGIN IMMEDIATE')
    try:
        yield
    except Exception:
        sql('ROLLBACK')
        raise
    sql('COMMIT')

def call(path, key=None, **body):
    headers = {'Content-Type': 'application/json'}
    if key:
        headers['Idempotency-Key'] = key
    request = urllib.request.Request(os.environ['API_URL'] + path, json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request, timeout=5) as reply:
        return json.load(reply)

def route(handler):
    routes['/' + handler.__name__] = handler
    return handler

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            body = json.loads(self.rfile.read(int(self.headers.get('Content-Length', 0))) or '{}')
            with connect():
                status = (routes[self.path](**body) or 200) if self.path in routes else 404
        except Exception as error:
            self.log_error('%r', error)
            status = 500
        self.answer(status)

    def do_GET(self):
        self.answer(200 if self.path == '/health' else 404)

    def answer(self, status):
        data = json.dumps({'ok': status == 200}).encode()
        self.send_response(status)
        self.send_header('Content-Type', 'application/json')
        self.send_header('Content-Length', str(len(data)))
        self.end_headers()
        self.wfile.write(data)

def serve(schema, postgres=False, startup=lambda: None):
    config['postgres'] = postgres
    with connect():
        with transaction():
            for statement in schema:
                sql(statement)
        startup()
    ThreadingHTTPServer(('127.0.0.1', int(os.environ['PORT'])), Handler).serve_forever()
