format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  calendar: { run: python3 calendar-mail.py, port: "env:PORT", env: { DATABASE_FILE: "{dir}/calendar.db", SMTP_HOST: smtp, SMTP_PORT: "2525" } }
  smtp: { run: python3 smtp.py, port: 2525 }
actions:
  invite: { call: POST /entries, body: { entry: "{order}", guest: guest@example.com }, pending: { status: 202 }, makes: notification }
books:
  notification: { run: "sqlite3 -json {calendar.dir}/calendar.db \"select entry from notifications where entry = '{order}'\"" }
