"""The two transports of docs/hooks.md, and a client of the test provider that never retries."""
import os
import sys
from urllib.parse import parse_qsl, urlencode, urlsplit

STATUS = {"done": 200, "refused": 402, "absent": 410, "not-now": 429, "unknown": 500}


def call(method, path, body=None, headers=None, timeout=2.5):
    """Returns (status, text). The status is 0 without a whole reply. A dict is sent as a form."""
    import http.client

    url = urlsplit(os.environ["FINALITY_PROVIDER_URL"])
    head = {"Content-Type": "application/x-www-form-urlencoded"} if body else {}
    head.update(headers or {})
    if isinstance(body, dict):
        body = urlencode(body)
    link = http.client.HTTPConnection(url.hostname, url.port, timeout=timeout)
    try:
        link.request(method, url.path + path, body.encode() if body else None, head)
        reply = link.getresponse()
        return reply.status, reply.read().decode(errors="replace").strip()
    except (OSError, http.client.HTTPException):
        return 0, ""
    finally:
        link.close()


def fields(form):
    return dict(parse_qsl(form, keep_blank_values=True))


def act(f):
    return {name: f["act." + name] for name in ("amount", "currency", "account")}


def answer(hooks, name, form):
    """A hook returns "WORD" or "WORD REFERENCE"."""
    try:
        return hooks[name](fields(form))
    except Exception as error:
        print(name, repr(error), file=sys.stderr)
        return "unknown"


def serve_http(hooks, threaded=True, status=STATUS):
    import socketserver
    from http.server import BaseHTTPRequestHandler

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            form = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
            word, _, reference = answer(hooks, self.path[1:], form).partition(" ")
            self.send_response(status[word])
            if reference:
                self.send_header("Reference", reference)
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *_):
            pass

    class Server(socketserver.ThreadingTCPServer if threaded else socketserver.TCPServer):
        allow_reuse_address = True
        daemon_threads = True
        request_queue_size = 128

    Server(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()


def serve_stdio(hooks, threaded=True):
    import threading

    out = threading.Lock()

    def one(line):
        number, name, form = line.decode().rstrip("\r\n").split(" ", 2)
        said = answer(hooks, name, form)
        with out:
            os.write(1, f"{number} {said}\n".encode())

    for line in sys.stdin.buffer:
        if threaded:
            threading.Thread(target=one, args=(line,), daemon=True).start()
        else:
            one(line)
