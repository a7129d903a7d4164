format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: mysql, env: DATABASE_URL, setup: node app.js migrate }
  documents: { env: DOCUMENTS_URL, routes: { POST /packing-slips: { text: slip } } }
actions:
  take: { call: POST /orders, body: { id: "{order}", sku: lamp, quantity: 2 }, makes: taken }
  ready: { call: "POST /orders/{order}/ready", after: take, makes: shipment, done: { /status: ready } }
books:
  taken: { sql: "select id from orders where id = '{order}'" }
  shipment: { sql: "select id from shipments where order_id = '{order}'" }
always:
  ordered-quantity:
    sql: select s.id from shipments s left join orders o on o.id = s.order_id where o.id is null or s.quantity <> o.quantity or s.sku <> o.sku
  ready-has-shipment:
    sql: select o.id from orders o where o.status = 'ready' and not exists (select 1 from shipments s where s.order_id = o.id and s.id = o.shipment_id)
  open-has-none:
    sql: select o.id from orders o join shipments s on s.order_id = o.id where o.status = 'open'
