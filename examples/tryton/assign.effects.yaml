# Two shipments want the last lamp. Location 3 is the storage zone, and 2 the output zone.
format: composite-finality/effects
version: 3
env:
  TRYTOND_DATABASE__URI: "{database.url}"
  TRYTOND_WEB__LISTEN: "127.0.0.1:{port}"
  TRYTOND_PASSWORD__PASSLIB: passlib.ini
services:
  tryton:
    run: trytond --database shop
    port: "env:PORT"
    headers: { Authorization: Basic YWRtaW46ZXhhbXBsZS1wYXNzd29yZA== } # admin:example-password
  database: { kind: postgres, setup: sh seed.sh }
limits: { runMs: 90000 } # The setup gets ten times as long, and needs minutes on a busy machine.
given:
  - call: POST /shop/
    body:
      method: model.stock.shipment.internal.create
      params:
        - - from_location: 3
            to_location: 2
            moves: [[create, [{ product: 1, uom: 1, quantity: 1, from_location: 3, to_location: 2 }]]]
        - { company: 1 }
    keep: { shipment: /0 }
  - call: POST /shop/
    body: { method: model.stock.shipment.internal.wait, params: [["{shipment}"], { company: 1 }] }
actions:
  assign:
    call: POST /shop/
    body: { method: model.stock.shipment.internal.assign_try, params: [["{shipment}"], { company: 1 }] }
    done: { text: "true" }
    failed: { text: "false" }
    atMost: 1
books:
  assign:
    { sql: "select id from stock_move where shipment = 'stock.shipment.internal,{shipment}' and state = 'assigned'" }
