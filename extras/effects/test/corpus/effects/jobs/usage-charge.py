"""Model-written. A monitor charges for rented machines every quarter of an hour, and for the rest when they stop."""
import time
from shared import REPAIRED, ROLE, every, provider, serve, sqlite

PERIOD = 15 * 60
sql = sqlite("create table if not exists rentals (id text primary key, started real, paid int, state text)")


def start(body):
    sql("insert or ignore into rentals values (?, ?, 0, 'running')", body["id"], time.time())


def cancel(body):
    rental = body["id"]
    stopped = sql("update rentals set state = 'stopped' where id = ? and state = 'running' returning id", rental)
    if stopped and not REPAIRED:
        provider("/charges", {"ref": f"{rental}:rest"}, f"{rental}:{time.time()}")


def monitor():
    for rental, started, paid, state in sql("select * from rentals where state != 'closed'"):
        if state == "stopped":
            provider("/charges", {"ref": f"{rental}:rest"}, f"{rental}:rest")
            sql("update rentals set state = 'closed' where id = ?", rental)
        elif time.time() - started >= (paid + 1) * PERIOD:
            provider("/charges", {"ref": f"{rental}:{paid}"}, f"{rental}:{paid}")
            sql("update rentals set paid = ? where id = ?", paid + 1, rental)


if ROLE == "web":
    serve({"/rentals": start, "/cancellations": cancel})
every(1, monitor)
