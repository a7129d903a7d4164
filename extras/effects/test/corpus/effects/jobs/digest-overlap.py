"""Model-written. A background job and a cron command both send the waiting digests, and clear them at the end."""
import time
from shared import REPAIRED, ROLE, every, postgres, provider, serve

sql = postgres("create table if not exists digests (id text primary key, sent bool default false, held float default 0)")


def waiting():
    if not REPAIRED:
        return sql("select id from digests where not sent order by id")
    now = time.time()
    return sql("update digests set held = %s where not sent and held < %s returning id", now + 120, now)


def send_all():
    digests = [digest for (digest,) in waiting()]
    for digest in digests:
        provider("/emails", {"ref": digest}, digest if REPAIRED else None)
    if digests:
        sql("update digests set sent = true where id = any(%s)", digests)


if ROLE == "web":
    serve({"/activities": lambda body: sql("insert into digests values (%s) on conflict do nothing", body["id"])})
every(3600 if ROLE == "cron" else 300, send_all)
