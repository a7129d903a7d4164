"""A calendar whose background job tells a guest of an entry: in the application, and then by mail."""
import os
import smtplib
import sys
import threading
import time

from web import REPAIRED, connect, serve

with connect() as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS jobs (entry TEXT PRIMARY KEY, guest TEXT, attempts INT DEFAULT 0, done INT DEFAULT 0)")
    setup.execute("CREATE TABLE IF NOT EXISTS notifications (entry TEXT, guest TEXT)")


def perform(entry, guest):
    with connect() as db:
        db.execute("INSERT INTO notifications VALUES (?, ?)", (entry, guest))
        if REPAIRED:  # One attempt only: the mail is a courtesy, and may be lost.
            db.execute("UPDATE jobs SET done = 1 WHERE entry = ?", (entry,))
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"]), "localhost", timeout=2) as mail:
        mail.sendmail("calendar@example.com", guest, f"To: {guest}\r\nSubject: Entry {entry}\r\n\r\nYou are invited.")


def work():
    while True:
        time.sleep(0.2)
        for entry, guest in connect().execute("SELECT entry, guest FROM jobs WHERE NOT done AND attempts < 5").fetchall():
            try:
                perform(entry, guest)
                change = "done = 1"
            except OSError as error:
                print(repr(error), file=sys.stderr)
                change = "attempts = attempts + 1"
            with connect() as db:
                db.execute(f"UPDATE jobs SET {change} WHERE entry = ?", (entry,))


def invite(form):
    with connect() as db:
        db.execute("INSERT OR IGNORE INTO jobs (entry, guest) VALUES (?, ?)", (form["entry"], form["guest"]))
    return 202


threading.Thread(target=work, daemon=True).start()
serve({"/entries": invite})
