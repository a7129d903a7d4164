format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  # The queue has a fixed name, so each schedule starts with an empty one. Run with --jobs 1.
  program: { run: node shop.mjs, port: "env:PORT", ready: GET /health, fresh: true }
  worker:
    run: PORT=0 node warehouse.mjs
  database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f schema.sql {database.url}" }
setup: node ../shared/delete-queue.mjs orders
allow: [5672]
env: { AMQP_URL: "amqp://127.0.0.1:5672" }
actions:
  order: { call: POST /orders, body: { id: "{order}", sku: lamp, quantity: 1 } }
books:
  placed: { sql: "select id from orders where id = '{order}'" }
  shipment: { sql: "select order_id from shipments where order_id = '{order}'" }
allOrNone: [placed, shipment]
