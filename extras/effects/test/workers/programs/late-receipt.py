"""
A model-written worker for the shop of habits.py. Five seconds after the first order, it writes one receipt. With `pings`, it reads /health
of the bank once a second until then, and takes the order from the shop's table. With `has-no-queue`, it reads no table, as if its job
came from a queue in files.
"""
import os
import sys
import time
import urllib.request

import psycopg2

connection = psycopg2.connect(os.environ["DATABASE_URL"])
connection.autocommit = True
db = connection.cursor()

while not os.path.exists(os.path.join(os.environ["HOME"], "queued")):
    time.sleep(1)

for _ in range(5):
    time.sleep(1)
    if "pings" in sys.argv:
        urllib.request.urlopen(os.environ["BANK_URL"] + "/health").read()

order = "an-order"
if "pings" in sys.argv:
    db.execute("select id from jobs")
    (order,) = db.fetchone()
db.execute("insert into receipts values (%s)", (order,))
time.sleep(10**8)
