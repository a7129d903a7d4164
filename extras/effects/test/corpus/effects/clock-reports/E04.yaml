format: composite-finality/effects
version: 3
clock: 2d
passEnv: [FIXED]
oneHost: true
services:
  database: { kind: postgres, env: DATABASE_URL, setup: python3 E04.py init }
actions:
  append: { run: "python3 E04.py append {order}", makes: projected }
  project: { run: python3 E04.py project }
recover: python3 E04.py project
books:
  projected: { sql: "select * from view where name = '{order}'" }
