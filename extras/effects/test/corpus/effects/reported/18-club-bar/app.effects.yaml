format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: /usr/bin/python3 app.py migrate
oneHost: true
services:
  program: { run: /usr/bin/python3 app.py, port: "env:PORT", ready: GET /health }
answers: { failed: { status: 409 } }
given:
  - { once: true, call: POST /products, body: { id: "p-{schedule}", price_cents: 250 } }
  - { once: true, call: POST /deliveries, body: { id: "d-{schedule}", product: "p-{schedule}", quantity: 4 } }
actions:
  sell: { call: POST /sales, body: { id: "{order}-s1", product: "p-{schedule}", quantity: 3, member: "{order}" }, makes: [sale, tab], atMost: 1 }
  sell-more: { call: POST /sales, body: { id: "{order}-s2", product: "p-{schedule}", quantity: 2, member: "{order}-b" }, makes: [sale2, tab2] }
  deliver: { call: POST /deliveries, body: { id: "{order}-d", product: "p-{schedule}", quantity: 1 }, makes: delivery }
  sell-too-many: { call: POST /sales, body: { id: "{order}-s3", product: "p-{schedule}", quantity: 50, member: "{order}" }, atMost: 0 }
books:
  sale:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from sales where id = '{order}-s1'"
  sale2:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from sales where id = '{order}-s2'"
  delivery:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from deliveries where id = '{order}-d'"
  tab: { call: "GET /members/{order}", state: /owed_cents, stands: [750], gone: [0] }
  tab2: { call: "GET /members/{order}-b", state: /owed_cents, stands: [500], gone: [0] }
always:
  only-what-we-have:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from products p where id = 'p-{schedule}' and (select total(quantity) from sales where product = p.id) > (select total(quantity) from deliveries where product = p.id)"
  price-times-quantity:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select s.* from sales s join products p on p.id = s.product where total_cents <> price_cents * quantity"
