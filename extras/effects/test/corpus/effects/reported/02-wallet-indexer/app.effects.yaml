format: composite-finality/effects
version: 3
passEnv: [TWIN]
# The mock has one fixed answer, so the setup leaves the wallet as after seeing block 1 unconfirmed.
env: { DATA_DIR: "{dir}", POLL_MS: "200", WALLET_ADDRESSES: "addr1,addr2" }
setup: >-
  python3 app.py migrate && sqlite3 {dir}/wallet.db "insert into transactions(id, address, amount, height, confirmed)
  values ('t1', 'addr1', 50, 1, 0); update accounts set balance = 50 where address = 'addr1'"
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT", ready: GET /health }
  node:
    env: NODE_URL
    routes:
      GET /blocks:
        blocks:
          - { height: 1, confirmed: true, transactions: [{ id: t1, to: addr1, amount: 50 }] }
          - { height: 2, confirmed: true, transactions: [{ id: t2, to: addr2, amount: 7 }, { id: t3, to: stranger, amount: 9 }, { id: t4, to: addr2, amount: 7 }] }
          - { height: 3, confirmed: false, transactions: [{ id: t5, to: addr1, amount: 20 }] }
given:
  - { run: sleep 0.6 }
actions:
  look: { call: GET /accounts/addr1, makes: transfer }
books:
  transfer: { call: GET /accounts/addr1, each: /transactions, where: { /id: t5 } }
always:
  balance-is-sum:
    run: >-
      sqlite3 -json -cmd '.timeout 3000' {dir}/wallet.db "select * from accounts a
      where balance <> (select coalesce(sum(amount), 0) from transactions t where t.address = a.address)"
  every-transfer-listed-once:
    run: >-
      sqlite3 -json -cmd '.timeout 3000' {dir}/wallet.db "with e(id, address, amount) as
      (values ('t1','addr1',50), ('t2','addr2',7), ('t4','addr2',7), ('t5','addr1',20))
      select * from e where 1 <> (select count(*) from transactions t where t.id = e.id and t.address = e.address and t.amount = e.amount)"
  credited-once:
    run: >-
      sqlite3 -json -cmd '.timeout 3000' {dir}/wallet.db "select * from accounts
      where (address, balance) not in (values ('addr1', 70), ('addr2', 14))"
