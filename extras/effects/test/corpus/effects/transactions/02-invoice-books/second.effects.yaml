format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: /usr/bin/python3 app.py, port: "env:PORT", ready: GET /health }
  database:
    kind: postgres
    env: SALES_URL
    setup: psql -q -v ON_ERROR_STOP=1 -f sales.sql -c 'create database books' -c '\c books' -f books.sql {database.url}
env: { BOOKS_URL: "postgres://{database.user}:{database.password}@{database.host}:{database.port}/books" }
actions:
  issue: { call: POST /invoices, body: { id: "{order}", customer: acme, amount: 100 } }
books:
  invoice: { sql: "select amount from invoices where id = '{order}'" }
  receivable:
    run: psql -At $BOOKS_URL -c "select json_agg(r) from receivables r where invoice_id = '{order}'"
