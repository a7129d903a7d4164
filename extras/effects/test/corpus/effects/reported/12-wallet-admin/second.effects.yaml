format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js migrate }
  gateway: { env: GATEWAY_URL }
effects:
  limit: { at: gateway, do: POST /limits, same: user_id, atLeastOnce: true, without: [refused] }
# The repair job is the server's own timer (5 s): wait for it while a limit is not acknowledged.
recover: >-
  for i in $(seq 8); do
  [ "$(psql -X -At '{database.url}' -c 'select count(*) from wallets where pushed_cents <> credited_cents')" = 0 ] && break;
  sleep 1; done; true
answers: { failed: { status: 409 } }
# The README does not name the hidden inputs, or say that there are any, and a `keep` cannot be optional.
# So these steps open the form and print its hidden input, if it has one.
given:
  - run: &form >-
      curl -sf --noproxy '*' http://127.0.0.1:{port}/wallets/{order}/credit | jq -Rs '([scan("<input[^>]*hidden[^>]*>")][0] // "name=\"submission\" value=\"\"") | [scan("name=\"([^\"]*)\"")[0], scan("value=\"([^\"]*)\"")[0]]'
    keep: { value1: /1 }
  - run: *form
    keep: { value2: /1 }
actions:
  top-up:
    call: POST /wallets/{order}/credit
    form: { amount_cents: "900", note: first, submission: "{value1}" }
    makes: [credit, limit]
  second-top-up:
    call: POST /wallets/{order}/credit
    form: { amount_cents: "900", note: second, submission: "{value2}" }
    makes: [second-credit, limit]
books:
  credit: { sql: "select id from wallet_entries where user_id = '{order}' and note = 'first' and amount_cents = 900" }
  second-credit: { sql: "select id from wallet_entries where user_id = '{order}' and note = 'second' and amount_cents = 900" }
always:
  total-is-sum:
    sql: >-
      select * from wallets w full join (select user_id, sum(amount_cents) s from wallet_entries group by user_id) e using (user_id)
      where coalesce(w.credited_cents, 0) <> coalesce(e.s, 0)
  limit-is-total: { sql: select * from wallets where pushed_cents <> credited_cents }
