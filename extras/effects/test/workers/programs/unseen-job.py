"""
A model-written shop on SQLite, so the harness sees none of its statements. Without an argument it is the server, which queues an
order with 202. A sign-up also responds with 202, and leaves nothing to do. With `work` it is the worker, whose job takes three
seconds and then picks the item PICKS times. With TIDY, it deletes all but one of the picks after so many seconds. With `doubles`
it prints the orders that were picked more than once.
"""
import os
import sqlite3
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

db = sqlite3.connect(os.environ["DB"], timeout=10)
db.executescript("create table if not exists orders(id primary key, state); create table if not exists picks(id);")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, action, order = self.path.split("/")
        if action == "order":
            with db:
                db.execute("insert or ignore into orders values (?, 'queued')", [order])
        self.send_response(202)
        self.end_headers()


def work():
    while True:
        for (order,) in db.execute("select id from orders where state = 'queued'").fetchall():
            time.sleep(3)
            with db:
                db.execute("update orders set state = 'picked' where id = ?", [order])
                db.executemany("insert into picks values (?)", [[order]] * int(os.environ["PICKS"]))
            if "TIDY" in os.environ:
                time.sleep(float(os.environ["TIDY"]))
                with db:
                    db.execute("delete from picks where rowid not in (select min(rowid) from picks group by id)")
        time.sleep(0.5)


if "work" in sys.argv:
    work()
elif "doubles" in sys.argv:
    for (order,) in db.execute("select id from picks group by id having count(*) > 1"):
        print(order)
else:
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
