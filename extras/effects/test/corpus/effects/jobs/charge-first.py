"""Model-written. A clerk enters a payment for an order, which is completed only if its goods are in stock."""
from shared import REPAIRED, ROLE, every, postgres, provider, serve

sql = postgres("""
    create table if not exists payments (id serial, order_id text, state text default 'new');
    create unique index if not exists one_payment on payments (order_id) where state != 'failed'""")


def enter(body):
    sql("insert into payments (order_id) values (%s) on conflict do nothing", body["id"])


def complete(payment, order):
    def call(path):
        return provider(path, {"ref": order}, f"{path}:{payment}")

    if not REPAIRED:
        return call("/charges") and call("/reservations")
    if not call("/reservations"):
        return False
    if call("/charges"):
        return True
    call("/releases")
    return False


def work():
    for payment, order in sql("select id, order_id from payments where state = 'new' order by id"):
        sql("update payments set state = %s where id = %s", "complete" if complete(payment, order) else "failed", payment)


if ROLE == "web":
    serve({"/payments": enter})
every(1, work)
