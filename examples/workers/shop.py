"""What the two shops in Python share: the server that accepts an order, and the call to the bank."""
import os
import urllib.error
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

IS_WRONG = os.environ.get("STYLE") == "wrong"
DECLINED = 402


def charge(key):
    """Raises an exception unless the bank has taken the money or declined the card."""
    request = urllib.request.Request(os.environ["BANK_URL"] + "/charges", b"{}", {"Idempotency-Key": key})
    try:
        urllib.request.urlopen(request, timeout=30).read()
    except urllib.error.HTTPError as error:
        if error.code != DECLINED:
            raise


def serve(enqueue):
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            enqueue(self.path.split("/")[-1])
            self.send_response(202)
            self.end_headers()

    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
