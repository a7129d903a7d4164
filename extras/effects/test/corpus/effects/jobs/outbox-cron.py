"""Model-written. Every five minutes a job sends the outbox and files a copy of each message."""
import uuid
from shared import REPAIRED, ROLE, every, postgres, provider, serve

sql = postgres("create table if not exists outbox (id text primary key, state text default 'waiting')")


def flush():
    for message, state in sql("select id, state from outbox where state != 'filed' order by id"):
        if state == "waiting":
            provider("/emails", {"ref": message}, message if REPAIRED else str(uuid.uuid4()))
            if REPAIRED:
                sql("update outbox set state = 'sent' where id = %s", message)
        provider("/copies", {"ref": message}, f"copy:{message}")
        sql("update outbox set state = 'filed' where id = %s", message)


if ROLE == "web":
    serve({"/outbox": lambda body: sql("insert into outbox values (%s) on conflict do nothing", body["id"])})
every(300, flush)
