/** Words what a report says if the fence has ignored or refused something that the program did. A check that fails afterwards may be the fence's fault. */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { Fence } from './fence.ts';

/** What the fence has done so far. */
export type Interference = Pick<Fence, 'ignored' | 'refused'>;

export const hasInterfered = ({ ignored, refused }: Interference): boolean =>
  refused !== undefined || ignored.length > 0;

/** Returns words such as "the changes to /srv/logs/a.log and 3 more were ignored". */
export function ignoredText({ ignored: [first, ...further] }: Interference): string {
  return `the changes to ${first}${further.length > 0 ? ` and ${further.length} more` : ''} were ignored`;
}

/**
 * The warning for a violation that the fence may have caused, as it does for a program that keeps a part of its books outside the test. A real bug looks the
 * same, so the warning cannot be accepted. `saw` is the message of the failed check.
 */
export function violationBehindFence(interference: Interference, saw: string, remedy: string): Remark {
  const { refused } = interference;
  const kept = refused === undefined ? ignoredText(interference) : `the program was kept from ${refused}`;
  const text = `${saw.replace(/\.$/, '')}. Before that, ${kept}, since the clock was ahead and nothing outside the test may change then. The violation is a bug, unless the program needs that data: ${remedy}`;
  return remark('violated-behind-fence', text);
}
