/** Issues the composites of a scenario (`scenario.ts`): their ids, acts and signed handles. The runner calls this once, before the first step. */
import { payment, paymentWithEdgeCase } from '../../harness/simulated/acts.ts';
import { type IssuedChild, MAX_ID_LENGTH } from '../../harness/simulated/issuer.ts';
import type { Trial } from '../trial.ts';
import type { Composite, SinkScenario } from './scenario.ts';

/** Writes a child's number in ten binary digits, with the two given characters for 0 and 1. */
const inBinary = (child: number, [zero, one]: string): string =>
  Array.from({ length: 10 }, (_, bit) => ((child >> bit) & 1 ? one : zero)).join('');

/** Makes ids of handles that become equal if a sink cuts them, folds them to one case, or escapes them for a file name or a URL. */
const HANDLE_IDS: Readonly<Record<NonNullable<Composite['handleIds']>, (child: number) => string>> = {
  long: (child) => inBinary(child, 'aA').padStart(MAX_ID_LENGTH, 'h'),
  punctuated: (child) => `${inBinary(child, '/:')}%2F ?#&+'"\\h`,
};

/** Returns the issued children, by the numbers with which the steps name them. */
export function issueComposites(trial: Trial, { composites }: SinkScenario): ReadonlyMap<number, IssuedChild> {
  const maxNameLength = MAX_ID_LENGTH - `${trial.name}.composite-`.length;
  const issue = ({ children, ttlMs = 10_000, called, childIds, isLong, handleIds, acts }: Composite) => {
    const number = (children[0] ?? 0) + 1;
    // A `paymentWithEdgeCase` has a JSON edge case, which its last argument selects.
    const act = (index: number) =>
      typeof acts === 'number' && !trial.needsPlainActs
        ? paymentWithEdgeCase(number, index, acts + index)
        : payment(number, index);
    const name = called ?? String(number);
    const composite = trial.driver.issue({
      // A sink must retry at least once in its shortest TTL, so no TTL may be shorter than its retry interval.
      ttlMs: Math.max(ttlMs, trial.retryMs),
      called: isLong === true ? name.padStart(maxNameLength, 'c') : name,
      childIds: children.map((child, index) => childIds?.[index] ?? `child-${child + 1}`),
      ...(handleIds && { handleIds: children.map(HANDLE_IDS[handleIds]) }),
      acts: children.map((_, index) => (acts === 'equal' ? payment(1, 0) : act(index))),
    });
    return composite.children.map((child, index) => [children[index] ?? 0, child] as const);
  };
  return new Map(composites.flatMap(issue));
}
