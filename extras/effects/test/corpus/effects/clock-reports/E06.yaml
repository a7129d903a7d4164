format: composite-finality/effects
version: 3
clock: 2d
passEnv: [FIXED]
oneHost: true
services:
  program:
    run: python3 E06.py run {order}
  database: { kind: postgres, env: DATABASE_URL, setup: python3 E06.py init }
  shop: { env: SERVICES_URL }
outcome: { done: [0], ended: [1] }
recover: python3 E06.py timeout_check
effects:
  inventory:
    {
      at: shop,
      same: xid,
      unique: true,
      fenced: true,
      do: { call: POST /inventory/reduce, repeat: { status: 200 } },
      undo: POST /inventory/compensate,
    }
  balance:
    {
      at: shop,
      same: xid,
      unique: true,
      fenced: true,
      do: { call: POST /balance/reduce, repeat: { status: 200 } },
      undo: POST /balance/compensate,
    }
allOrNone: [inventory, balance]
