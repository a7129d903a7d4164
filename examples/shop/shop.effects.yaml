format: composite-finality/effects
version: 3
passEnv: [STYLE]
services:
  orders:
    run: node orders.mjs
    port: 8080
    env: { PORT: "8080", DATABASE_URL: "postgres://app:app@orders-db/orders", BUS_URL: "amqp://bus" }
  stock:
    run: node stock.mjs
    env: { DATABASE_URL: "postgres://app:app@stock-db/stock", BUS_URL: "amqp://bus" }
  payment:
    run: node payment.mjs
    env: { DATABASE_URL: "postgres://app:app@payment-db/payment", BUS_URL: "amqp://bus" }
  orders-db: { kind: postgres, setup: "psql -q -v ON_ERROR_STOP=1 -f schema/orders.sql {orders-db.url}" }
  stock-db: { kind: postgres, setup: "psql -q -v ON_ERROR_STOP=1 -f schema/stock.sql {stock-db.url}" }
  payment-db: { kind: postgres, setup: "psql -q -v ON_ERROR_STOP=1 -f schema/payment.sql {payment-db.url}" }
  bus: { kind: rabbitmq }
actions:
  buy:
    call: "POST /orders/{order}"
    body: { customer: ada, item: book, quantity: 1 }
    pending: { status: 202 }
    makes: sale
  # There are enough books, but Ada cannot pay for them, so their reservation must be undone.
  overdraw:
    call: "POST /orders/{order}-big"
    body: { customer: ada, item: book, quantity: 20 }
    pending: { status: 202 }
    atMost: 0
books:
  sale: { at: orders-db, sql: "select id from orders where id = '{order}' and state = 'paid'" }
always:
  money:
    sum:
      - { at: payment-db, sql: "select balance from accounts", value: /balance }
      - { at: orders-db, sql: "select total from orders where state = 'paid'", value: /total }
  goods:
    sum:
      - { at: stock-db, sql: "select available from stock", value: /available }
      - { at: orders-db, sql: "select quantity from orders where state = 'paid'", value: /quantity }
