format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { STRIPE_SECRET_KEY: sk_test_trial }
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: mysql, env: DATABASE_URL, setup: node app.js migrate }
  stripe: { preset: stripe, env: STRIPE_URL }
effects:
  charge: { at: stripe }
# The repair job is the server's own timer (10 s): wait for it while an order is pending.
recover: >-
  for i in $(seq 13); do
  [ "$(mariadb --no-defaults --skip-ssl -N -h {database.host} -P {database.port} -u {database.user} --password={database.password} {database.name} -e "select count(*) from orders where status = 'pending'")" = 0 ] && break;
  sleep 1; done; true
given:
  - call: POST /basket
    form: { tour: alps, travellers: "2" }
    keep: { basket: 'text:name="basket" value="*"' }
actions:
  pay:
    call: POST /pay
    form: { basket: "{basket}", payment_method: pm_card_visa }
    makes: charge
    amount: 178000
  pay-other-card:
    call: POST /pay
    form: { basket: "{basket}", payment_method: pm_card_mastercard }
    makes: charge
    amount: 178000
books:
  charge:
    sql: select status, total_cents from orders where basket_id = '{basket}'
    state: /status
    stands: [paid]
    amount: /total_cents
always:
  one-paid-order-a-basket:
    sql: select basket_id from orders where status = 'paid' group by basket_id having count(*) > 1
  paid-order-is-the-baskets:
    sql: >-
      select o.id from orders o join baskets b on b.id = o.basket_id where o.status = 'paid'
      and (b.order_id is null or b.order_id <> o.id or o.total_cents <> b.total_cents or o.payment_intent is null)
