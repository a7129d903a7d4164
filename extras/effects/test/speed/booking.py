"""Charges under a key in a thread, and books the charge. After a timeout it sleeps COUNT times for PAUSE, and then tries again, unless GIVES_UP is set."""
import os, threading, time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.request import Request, urlopen

def charge(order):
    while True:
        try:
            urlopen(Request(os.environ['BANK_URL'] + '/charges', f'order={order}'.encode(), {'Idempotency-Key': order}), timeout=10).read()
            return Path(os.environ['DATA'], order).write_text('paid')
        except OSError:
            for _ in range(int(os.environ['COUNT'])):
                time.sleep(float(os.environ['PAUSE']))
            if os.environ['GIVES_UP']:
                return

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response_only(200)
        self.end_headers()
        threading.Thread(target=charge, args=[self.path[1:]]).start()

# The idle server wakes twice a second.
HTTPServer(('127.0.0.1', int(os.environ['PORT'])), Handler).serve_forever(0.5)
