format: composite-finality/effects
version: 2
clock: 2d
passEnv: [FIXED]
run: python3 E06.py run {order}
database: { kind: postgres, env: DATABASE_URL, setup: python3 E06.py init }
outcome: { done: [0], ended: [1] }
recover: python3 E06.py timeout_check
services:
  shop: { env: SERVICES_URL }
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
