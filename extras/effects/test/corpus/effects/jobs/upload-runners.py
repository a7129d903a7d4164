"""Model-written. The server starts a task runner, which never ends, for each upload."""
import subprocess
import sys
from shared import REPAIRED, ROLE, every, provider, serve, sqlite

sql = sqlite("create table if not exists uploads (id text primary key, done int default 0)")


def start_runner():
    subprocess.Popen([sys.executable, __file__, "runner"])


def upload(body):
    sql("insert or ignore into uploads (id) values (?)", body["id"])
    if not REPAIRED:
        start_runner()


def run_tasks():
    for (name,) in sql("select id from uploads where not done"):
        provider("/records", {"ref": name}, name if REPAIRED else None)
        sql("update uploads set done = 1 where id = ?", name)


if ROLE == "web":
    if REPAIRED:
        start_runner()
    serve({"/uploads": upload})
every(5, run_tasks)
