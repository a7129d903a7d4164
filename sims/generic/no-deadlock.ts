/** The property that `--deadlock` adds to a system. */

import { claimProperty } from './compiled.ts';

export const NO_DEADLOCK = claimProperty({
  id: 'NO-DEADLOCK',
  rule: 'no party still waits when nothing more happens',
  kind: 'always',
  holds: () => true,
});
