format: composite-finality/effects
version: 3
guessed:
  - "admin: it was left out, since dpage/pgadmin4 only watches or manages other services. Add it if a transaction needs it."
  - "These fields are for Docker, and need nothing here: restart."
  - "orders: its container has ../lib at lib. If the service needs it there, link it, or run it in a copy."
  - "orders: it has 2 replicas in place of 3. Keep that: two are enough."
  - 'gateway: it is a gateway, so it has "faults: false". Put nginx 1.19.5 or later on the PATH.'
  - 'gateway: it is first, so it gets the requests without "at". Move another up if not.'
  - "migrate: its container has ../lib at lib. If the service needs it there, link it, or run it in a copy."
  - 'migrate: it seems to run once, so it is in the "setup" of db. Check that it takes its address and login from the placeholders there.'
  - "db: postgis/postgis:16-3.4 has extensions. Install those that you use beside the machine's server."
  - 'db: sql/3-more.sh is not run. Add what it does to "setup", with: psql -q -v ON_ERROR_STOP=1 {db.url}'
  - "The passwords in DB_PASSWORD, REDIS_PASSWORD are made up. Keep them: the harness's own servers take them."
  - 'These may be secret, so they are under "passEnv": BUS_URL, STRIPE_KEY, ROUTING_KEY. Set them when you run the test.'
  - No image is built. Install the dependencies of each service, so that its "run" works in its "cwd".
passEnv:
  - BUS_URL
  - STRIPE_KEY
  - ROUTING_KEY
services:
  gateway:
    run: (echo 'events {} http {'; cat gateway.conf; echo; echo '}') | sed -E -e 's/(^|[;{[:space:]])((user|pid|daemon|master_process|error_log|access_log|[a-z_]+_temp_path)\s[^;]*|include\s[^;]*mime.types|listen\s+\[[^;]*);/\1/g' -e 's/(^|\s)http\s*\{/& access_log off; client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;/' > {dir}/nginx.conf && exec nginx -e stderr -p {dir} -c nginx.conf -g 'daemon off; master_process off; user root root; pid nginx.pid; error_log stderr;'
    port: 80
    faults: false
  orders:
    run: python ./main.py
    cwd: orders
    port: 8000
    replicas: 2
    env:
      MODE: live
      PYTHONPATH: ../lib
      DATABASE_URL: postgres://app:made-up-password@pg:5433/orders
      WALLET_URL: http://wallet.api:7000
  wallet-api:
    run: node ./main.js
    cwd: wallet
    port: 7000
    env:
      REDIS_HOST: cache
      REDIS_PASSWORD: made-up-password
    aliases:
      - wallet.api
  db:
    kind: postgres
    port: 5433
    setup: psql -q -v ON_ERROR_STOP=1 {db.url} < sql/1-tables.sql && psql -q -v ON_ERROR_STOP=1 {db.url} < sql/2-rows.sql && (cd orders && export MODE=live PYTHONPATH=../lib DATABASE_URL='postgres://{db.user}:{db.password}@{db.host}:{db.port}/{db.name}' && python migrate.py)
    aliases:
      - pg
  cache:
    kind: redis
    password: made-up-password
  bus:
    kind: rabbitmq

# Next, add the request that begins a transaction, and run: finality test effects FILE
# That prints the calls between the services, and says which check to write.
# actions:
#   buy: { call: "POST /orders/{order}", body: { item: book } }
