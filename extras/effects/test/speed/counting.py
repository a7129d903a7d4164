"""Charges in a thread. After an error it sleeps COUNT times for PAUSE, and charges again, under its key if KEYED is set."""
import os, threading, time
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.request import Request, urlopen

def charge(order):
    headers = {'Idempotency-Key': order} if os.environ['KEYED'] else {}
    while True:
        try:
            return urlopen(Request(os.environ['BANK_URL'] + '/charges', f'order={order}'.encode(), headers)).read()
        except OSError:
            for _ in range(int(os.environ['COUNT'])):
                time.sleep(float(os.environ['PAUSE']))

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response_only(200)
        self.end_headers()
        threading.Thread(target=charge, args=[self.path[1:]]).start()

# The idle server wakes twice a second.
HTTPServer(('127.0.0.1', int(os.environ['PORT'])), Handler).serve_forever(0.5)
