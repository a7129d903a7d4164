"""Model-written. A reminder is due a minute after it was asked for, and the worker sets alarms when it starts."""
import time
from shared import REPAIRED, ROLE, every, provider, serve, sqlite

sql = sqlite("""
    create table if not exists reminders (id text primary key, due real, done int default 0);
    create table if not exists alarms (id integer primary key autoincrement, reminder text, due real);
    create trigger if not exists first_alarm after insert on reminders
    begin insert into alarms (reminder, due) values (new.id, new.due); end""")


def remind(body):
    sql("insert or ignore into reminders (id, due) values (?, ?)", body["id"], time.time() + 60)


def ring():
    for alarm, reminder in sql("select id, reminder from alarms where due <= ?", time.time()):
        provider("/emails", {"ref": reminder}, f"alarm-{alarm}")
        sql("update reminders set done = 1 where id = ?", reminder)
        sql("delete from alarms where id = ?", alarm)


if ROLE == "web":
    serve({"/reminders": remind})
without_alarm = " and id not in (select reminder from alarms)" if REPAIRED else ""
sql("insert into alarms (reminder, due) select id, due from reminders where not done" + without_alarm)
every(1, ring)
