"""A membership site with a form that renews a membership for a month."""
import datetime
import os
import uuid

from web import REPAIRED, connect, post, serve

with connect() as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS members (id TEXT PRIMARY KEY, months INT)")
    setup.execute("CREATE TABLE IF NOT EXISTS renewals (id TEXT PRIMARY KEY, member TEXT)")
    setup.execute("INSERT OR IGNORE INTO members VALUES ('m1', 1)")


def renew(form):
    member = form["member"]
    renewal = f"{member}-{datetime.date.today()}" if REPAIRED else str(uuid.uuid4())
    post(os.environ["GATEWAY_URL"] + "/charges", {"member": member, "amount": 900}, renewal)
    with connect() as db:
        if db.execute("INSERT OR IGNORE INTO renewals VALUES (?, ?)", (renewal, member)).rowcount:
            db.execute("UPDATE members SET months = months + 1 WHERE id = ?", (member,))
    return 200


serve({"/renew": renew})
