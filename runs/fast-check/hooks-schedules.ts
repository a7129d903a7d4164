/** The arbitrary of schedules for hooks. The real kit makes the calls, so no schedule has a call that the contract rules out. */
import fc from 'fast-check';
import { PROVIDER_FAULTS } from '../../conformance/sink/hooks/suite/fault-cases.ts';
import { WIRE_FAULTS } from '../../conformance/sink/hooks/suite/kit-run.ts';
import type { Injection } from '../../harness/search/faults.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import { concatenated, inPercent, type Lists, plainRecord } from './lists.ts';

export interface HooksSchedule {
  /** What the coordinator wants for `key-1`, `key-2` and so on. A key that is not reserved is aborted all the same. */
  readonly scenario: { readonly decisions: readonly ('COMMIT' | 'ABORT')[] };
  /** The faults at the calls of hooks, and at their requests to a provider. */
  readonly steps: readonly Injection<string>[];
}

/** For the first, second and third call of each hook. A fault at `reserve` aborts its key, so those are rarer. */
const FAULT_PERCENT: Readonly<Record<HookName, readonly number[]>> = {
  reserve: [15, 15],
  post: [40, 30, 20],
  release: [25, 20],
  lookUp: [25, 20],
};

export const CALL_OF_HOOKS: RegExp = new RegExp(
  `^key-[1-4] (request of )?(${Object.keys(FAULT_PERCENT).join('|')})#[1-9]\\d*$`,
);

/** The name of the key is still missing before each `at`. */
function faultsAt(prefix: string, names: readonly string[]): Lists<Injection<string>> {
  const atEachCall = Object.entries(FAULT_PERCENT).flatMap(([hook, percents]) =>
    percents.map((percent, index) => {
      const fault = plainRecord({ at: fc.constant(`${prefix}${hook}#${index + 1}`), fault: fc.constantFrom(...names) });
      return inPercent(percent, fc.tuple(fault));
    }),
  );
  return concatenated(...atEachCall);
}

export function hooksSchedules(): fc.Arbitrary<HooksSchedule> {
  const atCalls = faultsAt('', Object.keys(WIRE_FAULTS));
  const atRequests = faultsAt(
    'request of ',
    PROVIDER_FAULTS.map(({ name }) => name),
  );
  const order = plainRecord({
    decision: fc.constantFrom('COMMIT', 'COMMIT', 'ABORT'),
    faults: concatenated(atCalls, atRequests),
  });
  const optionalOrder = inPercent(60, fc.tuple(order));
  return concatenated(optionalOrder, optionalOrder, optionalOrder, optionalOrder)
    .filter((orders) => orders.length > 0)
    .map((orders) => ({
      scenario: { decisions: orders.map(({ decision }) => decision) },
      steps: orders.flatMap(({ faults }, index) =>
        faults.map(({ at, fault }) => ({ at: `key-${index + 1} ${at}`, fault })),
      ),
    }));
}
