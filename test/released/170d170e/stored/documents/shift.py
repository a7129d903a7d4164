"""A thread leases a job, credits, and deletes the job: three transactions. A kill after the credit doubles it. STYLE=fixed is right."""
import os, threading, time, psycopg2
from contextlib import closing, suppress
from http.server import *
STYLE = os.environ.get('STYLE', '')
def run(sql, *values):
    with closing(psycopg2.connect(os.environ['URL'])) as link, link, link.cursor() as c:
        c.execute(sql, values)
        return c.fetchall() if c.description else None
def work():
    while True:
        time.sleep(2)
        with suppress(psycopg2.Error):
            for (id,) in run("with t as (update jobs set until = now() + interval '30s' where until < now() returning id) select id from t"):
                run('insert into credit select %s' + (' where not exists (select from credit where id = %s)' if STYLE == 'fixed' else ' where %s is not null'), id, id)
                run('delete from jobs where id = %s', id)
def pay(order):
    run('with new as (insert into orders values (%s) on conflict do nothing returning id) insert into jobs select id, now() from new', order)
threading.Thread(target=work).start()
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try: pay(self.path.split('/')[-1]); status = 200
        except psycopg2.Error: status = 503
        self.send_response_only(status); self.end_headers()
ThreadingHTTPServer(('127.0.0.1', int(os.environ['PORT'])), Handler).serve_forever()
