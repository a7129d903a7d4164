"""A wallet that pays a subscription for a period. Its owner tries again after a failure."""
import os
import uuid

from web import REPAIRED, connect, post, serve

with connect() as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS payments (period TEXT PRIMARY KEY, attempt TEXT, status TEXT)")


def pay(form):
    period = form["period"]
    with connect() as db:
        db.execute("INSERT OR IGNORE INTO payments VALUES (?, ?, 'sending')", (period, str(uuid.uuid4())))
        if not REPAIRED:
            db.execute("UPDATE payments SET attempt = ?, status = 'sending' WHERE period = ? AND status = 'failed'", (str(uuid.uuid4()), period))
        attempt, status = db.execute("SELECT attempt, status FROM payments WHERE period = ?", (period,)).fetchone()
    if status == "paid":
        return 200
    try:
        post(os.environ["NODE_URL"] + "/payments", {"period": period, "amount": 16000}, attempt)
        status = "paid"
    except OSError:
        status = "failed"
    with connect() as db:
        db.execute("UPDATE payments SET status = ? WHERE period = ? AND status != 'paid'", (status, period))
    return 200 if status == "paid" else 504


serve({"/subscription/pay": pay})
