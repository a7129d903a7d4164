/** Issues the composites of a scenario: their ids, acts and handles. */
import { difficultPayment, payment } from '../../harness/simulated/acts.ts';
import { type IssuedChild, MAX_ID_LENGTH } from '../../harness/simulated/issuer.ts';
import type { Trial } from '../trial.ts';
import type { Composite, Scenario } from './scenario.ts';

/** A child's number in ten binary digits, written with these two characters. */
const spelt = (child: number, [zero, one]: string): string =>
  Array.from({ length: 10 }, (_, bit) => ((child >> bit) & 1 ? one : zero)).join('');

/** Ids that become equal if they are cut, folded to one case, or made safe for a file name or a URL. */
const HANDLE_IDS: Readonly<Record<NonNullable<Composite['handleIds']>, (child: number) => string>> = {
  long: (child) => spelt(child, 'aA').padStart(MAX_ID_LENGTH, 'h'),
  punctuated: (child) => `${spelt(child, '/:')}%2F ?#&+'"\\h`,
};

/** By the numbers that steps use. */
export function issued(trial: Trial, { composites }: Scenario): ReadonlyMap<number, IssuedChild> {
  const room = MAX_ID_LENGTH - `${trial.name}.composite-`.length;
  const issue = ({ children, ttlMs = 10_000, called, childIds, isLong, handleIds, acts }: Composite) => {
    const number = (children[0] ?? 0) + 1;
    const act = (index: number) =>
      typeof acts === 'number' && !trial.needsPlainActs
        ? difficultPayment(number, index, acts + index)
        : payment(number, index);
    const name = called ?? String(number);
    const composite = trial.driver.issue({
      /** A sink retries at least once in its shortest TTL. */
      ttlMs: Math.max(ttlMs, trial.retryMs),
      called: isLong === true ? name.padStart(room, 'c') : name,
      childIds: children.map((child, index) => childIds?.[index] ?? `child-${child + 1}`),
      ...(handleIds && { handleIds: children.map(HANDLE_IDS[handleIds]) }),
      acts: children.map((_, index) => (acts === 'equal' ? payment(1, 0) : act(index))),
    });
    return composite.children.map((child, index) => [children[index] ?? 0, child] as const);
  };
  return new Map(composites.flatMap(issue));
}
