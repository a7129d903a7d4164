"""Seats that can be booked again after a cancel. To cancel what is not booked succeeds, and does nothing."""
import json, os
from http.server import BaseHTTPRequestHandler, HTTPServer

booked = set()

class Seats(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.command == "PUT": booked.add(self.path)
        if self.command == "DELETE": booked.discard(self.path)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"state": "booked" if self.path in booked else "free"}).encode())
    do_PUT = do_DELETE = do_GET

HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Seats).serve_forever()
