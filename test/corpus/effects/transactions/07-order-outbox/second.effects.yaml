format: composite-finality/effects
version: 2
passEnv: [TWIN]
# The queue has a fixed name, so each schedule starts with an empty one. Run with --jobs 1.
serve: { run: node shop.mjs, port: "env:PORT", ready: GET /health, fresh: true }
worker: PORT=0 node warehouse.mjs
setup: node ../shared/delete-queue.mjs orders
allow: [5672]
env: { AMQP_URL: "amqp://127.0.0.1:5672" }
database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f schema.sql {database.url}" }
actions:
  order: { call: POST /orders, body: { id: "{order}", sku: lamp, quantity: 1 } }
books:
  placed: { sql: "select id from orders where id = '{order}'" }
  shipment: { sql: "select order_id from shipments where order_id = '{order}'" }
