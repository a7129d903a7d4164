format: composite-finality/effects
version: 3
passEnv: [FIXED]
oneHost: true
services:
  database:
    { kind: postgres, env: DATABASE_URL, setup: "psql $DATABASE_URL -c 'create schema w2' && python3 E03.py init" }
env: { WORKER1_URL: "{database.url}", WORKER2_URL: "{database.url}?options=-csearch_path%3Dw2" }
actions:
  write: { run: python3 E03.py write 24, makes: [one, two] }
  neighbour: { run: python3 E03.py recover 2, leaves: [one, two] }
recover: python3 E03.py recover 24
books:
  one: { sql: select * from rows, where: {} }
  two: { sql: select * from w2.rows, where: {} }
