# One clerk confirms the year's stock count, and another closes the year. Location 3 is the storage zone.
format: composite-finality/effects
version: 2
env:
  TRYTOND_DATABASE__URI: "{database.url}"
  TRYTOND_WEB__LISTEN: "127.0.0.1:{port}"
  TRYTOND_PASSWORD__PASSLIB: passlib.ini
serve:
  run: trytond --database shop
  port: "env:PORT"
  headers: { Authorization: Basic YWRtaW46ZXhhbXBsZS1wYXNzd29yZA== } # admin:example-password
database: { kind: postgres, setup: sh seed.sh }
limits: { runMs: 90000 } # The setup gets ten times as long, and needs minutes on a busy machine.
given:
  - call: POST /shop/
    body:
      method: model.stock.inventory.create
      params:
        - - location: 3
            date: { __class__: date, year: 2020, month: 12, day: 31 }
            lines: [[create, [{ product: 1, quantity: 5 }]]]
        - { company: 1 }
    keep: { inventory: /0 }
actions:
  count:
    call: POST /shop/
    body: { method: model.stock.inventory.confirm, params: [["{inventory}"], { company: 1 }] }
  close:
    call: POST /shop/
    body: { method: model.stock.period.close, params: [[1], { company: 1 }] }
books:
  count:
    sql: >
      select m.id from stock_move m, stock_inventory_line l
      where m.origin = 'stock.inventory.line,' || l.id and l.inventory = {inventory} and m.state = 'done'
always:
  closed-stock-is-right:
    sql: >
      select c.internal_quantity as closed, sum(m.quantity) as moved from stock_period_cache c, stock_move m
      where c.location = 3 and m.to_location = 3 and m.state = 'done'
      group by c.id having c.internal_quantity <> sum(m.quantity)
