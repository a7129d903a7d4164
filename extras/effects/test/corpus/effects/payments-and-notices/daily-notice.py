"""A daily job that sends the staff a notice. The scheduler runs the job again if it exits with an error."""
import os
import sys

from web import REPAIRED, connect, post

day = sys.argv[1]
with connect() as db:
    db.execute("CREATE TABLE IF NOT EXISTS tracking (day TEXT, outcome TEXT)")
    if db.execute("SELECT 1 FROM tracking WHERE day = ? AND outcome = 'sent'", (day,)).fetchone():
        sys.exit(0)
try:
    post(os.environ["NOTIFY_URL"] + "/notify", {"day": day, "to": "staff@example.com"}, f"notice-{day}" if REPAIRED else None)
    outcome = "sent"
except OSError:
    outcome = "error"
with connect() as db:
    db.execute("INSERT INTO tracking VALUES (?, ?)", (day, outcome))
sys.exit(0 if outcome == "sent" else 1)
