/** Up to release 0.6, only the words of a check said that it could not run. This reads the field `errorOf` from them. */
import type { Check } from '../../check.ts';

const UNMARKED = /^0\.[1-6]\./;
/** The words of those releases. They are fixed. */
const ERROR = /^could not run, by fault of the (target|adapter|harness):/;

export function withErrorMarked(check: Check, release: string): Check {
  if (!UNMARKED.test(release)) return check;
  const errorOf = ERROR.exec(check.why)?.[1] as Check['errorOf'];
  return errorOf === undefined ? check : { ...check, errorOf };
}
