"""Two ways to keep an account's totals: available, reserved (held or captured), and spent (settled)."""
from variant import DESIGN, VARIANT


class Columns:
    """The totals are columns of the account's row, and are changed under its lock."""

    TOTALS = "SELECT available, reserved, spent FROM accounts WHERE name = %(account)s"

    def open(self, db, account, funds):
        db.execute("INSERT INTO accounts (name, available) VALUES (%s, %s)", (account, funds))

    def lock_available(self, db, account):
        db.execute("SELECT available FROM accounts WHERE name = %s FOR UPDATE", (account,))
        row = db.fetchone()
        return row.available if row else 0

    def move(self, db, account, available=0, reserved=0, spent=0):
        db.execute(
            "UPDATE accounts SET available = available + %s, reserved = reserved + %s, spent = spent + %s WHERE name = %s",
            (available, reserved, spent, account))
        if not db.rowcount:
            raise LookupError("no such account")

    def top_up(self, db, account, amount):
        if VARIANT == "topup-stale-write":
            # BUG: the row is not locked between the read and the write.
            db.execute("SELECT available FROM accounts WHERE name = %s", (account,))
            db.execute("UPDATE accounts SET available = %s WHERE name = %s", (db.fetchone().available + amount, account))
        else:
            self.move(db, account, available=amount)


class Journal:
    """The totals are sums of entries. Only a reservation lowers the available money, so only it needs a lock."""

    TOTALS = """SELECT coalesce(sum(available), 0) AS available, coalesce(sum(reserved), 0) AS reserved,
                coalesce(sum(spent), 0) AS spent FROM journal WHERE account = %(account)s"""

    def lock_available(self, db, account):
        db.execute("SELECT pg_advisory_xact_lock(hashtextextended(%s, 0))", (account,))
        db.execute(self.TOTALS, {"account": account})
        return db.fetchone().available

    def move(self, db, account, available=0, reserved=0, spent=0):
        db.execute(
            "INSERT INTO journal (account, available, reserved, spent) VALUES (%s, %s, %s, %s)",
            (account, available, reserved, spent))

    def top_up(self, db, account, amount):
        self.move(db, account, available=amount)

    open = top_up


books = Journal() if DESIGN == "journal" else Columns()
