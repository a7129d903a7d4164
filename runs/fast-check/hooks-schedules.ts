/** The arbitrary of schedules for hooks. The real kit makes the calls, so no schedule has a call that the contract rules out. */
import fc from 'fast-check';
import { PROVIDER_FAULTS } from '../../conformance/hooks/cases/fault-cases.ts';
import { STOP_FAULTS } from '../../conformance/hooks/database/stops.ts';
import { WAIT } from '../../conformance/hooks/schedules/drawn-faults.ts';
import { WIRE_FAULTS } from '../../conformance/hooks/schedules/kit-run.ts';
import type { Injection } from '../../harness/search/faults.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import { concatenated, inPercent, type Lists, plainRecord } from './lists.ts';

export interface HooksSchedule {
  /** What the coordinator wants for `key-1`, `key-2` and so on. A key that is not reserved is aborted all the same. */
  readonly scenario: { readonly decisions: readonly ('COMMIT' | 'ABORT')[] };
  /** The faults at the calls of hooks, at their requests to a provider and at their statements, and the waits. */
  readonly steps: readonly Injection<string>[];
}

/** For the first, second and third call of each hook. A fault at `reserve` aborts its key, so those are rarer. */
const FAULT_PERCENT: Readonly<Record<HookName, readonly number[]>> = {
  reserve: [15, 15],
  post: [40, 30, 20],
  release: [25, 20],
  lookUp: [25, 20],
};

/** For the first call of each hook. Most races need one exact statement, so stops are frequent. */
const STOP_PERCENT: Readonly<Record<HookName, number>> = { reserve: 60, post: 70, release: 80, lookUp: 50 };
const WAIT_PERCENT = 5;

const HOOK = `(${Object.keys(FAULT_PERCENT).join('|')})`;
export const CALL_OF_HOOKS: RegExp = new RegExp(
  `^key-[1-4] ((request of )?${HOOK}#[1-9]\\d*|statement [1-9]\\d* of ${HOOK}#1|${WAIT.at})$`,
);

/** Most calls have few statements, and those of an ORM may have many. */
const STATEMENT = fc.oneof(
  { withCrossShrink: true },
  { arbitrary: fc.noBias(fc.integer({ min: 1, max: 5 })), weight: 4 },
  { arbitrary: fc.noBias(fc.integer({ min: 6, max: 16 })), weight: 1 },
);

function stopIn(hook: string, percent: number): Lists<Injection<string>> {
  const names = Object.entries(STOP_FAULTS).flatMap(([name, { at }]) => (at.some((each) => each === hook) ? name : []));
  const at = STATEMENT.map((nth) => `statement ${nth} of ${hook}#1`);
  return inPercent(percent, fc.tuple(plainRecord({ at, fault: fc.constantFrom(...names) })));
}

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
  const stops = Object.entries(STOP_PERCENT).map(([hook, percent]) => stopIn(hook, percent));
  const wait = inPercent<Injection<string>>(WAIT_PERCENT, fc.constant([WAIT]));
  const order = plainRecord({
    decision: fc.constantFrom('COMMIT', 'COMMIT', 'ABORT'),
    faults: concatenated(atCalls, atRequests, ...stops, wait),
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
