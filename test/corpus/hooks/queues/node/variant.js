// Reads VARIANT, which names a right design or a bug in one. ../plan.json describes each.
const DESIGN_OF = {
  outbox: 'outbox',
  versions: 'versions',
  'settle-not-idempotent': 'outbox',
  'boot-recount': 'outbox',
  'process-mutex': 'outbox',
  'topup-skips-version': 'versions',
  'sweep-fixed-age': 'versions',
};

export const variant = (process.env.VARIANT ?? 'outbox').replace('node/', '');
export const design = DESIGN_OF[variant];
if (!design) throw new Error(`unknown VARIANT ${variant}`);
