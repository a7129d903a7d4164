"""The wallet's operations. A capture is final once it is committed; a job then settles it, which moves
the money from reserved to spent. Locks are taken on the hold first, then on the account."""
from books import books
from db import transaction

GRACE_SECONDS = 60
PAID = ("captured", "settled")


def _lock_hold(db, key):
    db.execute("SELECT * FROM holds WHERE key = %s FOR UPDATE", (key,))
    return db.fetchone()


def _set_state(db, key, state):
    db.execute("UPDATE holds SET state = %s WHERE key = %s", (state, key))


def _give_back(db, hold, state):
    _set_state(db, hold.key, state)
    books.move(db, hold.account, available=hold.amount, reserved=-hold.amount)


def _is_new_topup(db, topup_id, account, amount):
    db.execute("INSERT INTO topups VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", (topup_id, account, amount))
    return db.rowcount == 1


def open_account(account, funds):
    with transaction() as db:
        if _is_new_topup(db, f"opening:{account}", account, funds):
            books.open(db, account, funds)
    return "done"


def top_up(id, account, amount):
    with transaction() as db:
        if _is_new_topup(db, id, account, amount):
            books.top_up(db, account, amount)
    return "done"


def statement(account):
    """The customer's statement, from one snapshot. A capture counts as paid before it is settled."""
    with transaction() as db:
        db.execute(
            f"""SELECT available AS free, reserved - pending AS held, spent + pending AS paid FROM ({books.TOTALS}) AS t,
                (SELECT coalesce(sum(amount), 0) AS pending FROM holds WHERE account = %(account)s AND state = 'captured') AS h""",
            {"account": account})
        return {name: int(value) for name, value in db.fetchone()._asdict().items()}


def reserve(key, account, amount, seconds):
    lifetime = seconds + GRACE_SECONDS
    with transaction() as db:
        db.execute(
            """INSERT INTO holds (key, state, account, amount, expires_at)
               VALUES (%s, 'held', %s, %s, now() + make_interval(secs => %s)) ON CONFLICT DO NOTHING""",
            (key, account, amount, lifetime))
        if not db.rowcount:
            db.execute(
                """UPDATE holds SET expires_at = greatest(expires_at, now() + make_interval(secs => %s))
                   WHERE key = %s AND state = 'held'""", (lifetime, key))
            return "done" if db.rowcount else "refused"
        if books.lock_available(db, account) < amount:
            _set_state(db, key, "declined")
            return "refused"
        books.move(db, account, available=-amount, reserved=amount)
        return "done"


def capture(key):
    with transaction() as db:
        hold = _lock_hold(db, key)
        if hold and hold.state == "held":
            db.execute("UPDATE holds SET state = 'captured', captured_at = now() WHERE key = %s", (key,))
            return "done"
        return "done" if hold and hold.state in PAID else "refused"


def release(key):
    with transaction() as db:
        db.execute("INSERT INTO holds (key, state) VALUES (%s, 'released') ON CONFLICT DO NOTHING", (key,))
        hold = _lock_hold(db, key)
        if hold.state in PAID:
            raise ValueError("the hold is captured")
        if hold.state == "held":
            _give_back(db, hold, "released")
    return "done"


def lookup(key):
    with transaction() as db:
        db.execute("SELECT 1 FROM holds WHERE key = %s AND state IN %s", (key, PAID))
        return "done" if db.rowcount else "absent"


def settle(key):
    with transaction() as db:
        hold = _lock_hold(db, key)
        if hold and hold.state == "captured":
            books.move(db, hold.account, reserved=-hold.amount, spent=hold.amount)
            _set_state(db, key, "settled")


def unsettled_keys(older_than_seconds):
    with transaction() as db:
        db.execute(
            "SELECT key FROM holds WHERE state = 'captured' AND captured_at <= now() - make_interval(secs => %s)",
            (older_than_seconds,))
        return [row.key for row in db.fetchall()]


def expire_holds():
    while True:
        with transaction() as db:
            db.execute("SELECT * FROM holds WHERE state = 'held' AND expires_at < now() LIMIT 1 FOR UPDATE SKIP LOCKED")
            hold = db.fetchone()
            if not hold:
                return
            _give_back(db, hold, "expired")


def fail_payment(key):
    """Only for the bug settle-error-voids."""
    with transaction() as db:
        hold = _lock_hold(db, key)
        if hold and hold.state == "captured":
            _give_back(db, hold, "failed")


def delete_released():
    """Only for the bug boot-purges-marks."""
    with transaction() as db:
        db.execute("DELETE FROM holds WHERE state = 'released'")


def delete_old_settled():
    """Only for the bug retention."""
    with transaction() as db:
        db.execute("DELETE FROM holds WHERE state = 'settled' AND captured_at < now() - interval '24 hours'")
