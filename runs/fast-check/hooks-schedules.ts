/**
 * The arbitrary of schedules for hooks. The real kit makes the calls, so no schedule has a call that the contract rules out.
 *
 * A step's `at` names a call: `key-1 post#2` is the second call of `post` for the first order. `WAIT` is the step that advances the clock before a post.
 */

import * as fc from 'fast-check';
import { type HooksOptions, storesIn } from '../../conformance/harness/hooks-options.ts';
import type { Injection } from '../../conformance/harness/search/faults.ts';
import { SCHEDULED_IN_STORES, SCHEDULED_REQUEST_FAULTS } from '../../conformance/hooks/interruptions/table.ts';
import { WIRE_FAULTS } from '../../conformance/hooks/schedules/kit-run.ts';
import { WAIT } from '../../conformance/hooks/schedules/scheduled-wait.ts';
import { kindOfUrl } from '../../conformance/hooks/stores/sql/sources.ts';
import type { HookName } from '../../conformance/kit/sink/hooks.ts';
import { concatenated, type ListArbitrary, listWithPercentChance, plainRecord } from './lists.ts';

export interface HooksSchedule {
  /** What the coordinator wants for `key-1`, `key-2` and so on. A key that is not reserved is aborted all the same. */
  readonly scenario: { readonly decisions: readonly ('COMMIT' | 'ABORT')[] };
  /** The faults at the calls of hooks, at their requests to a provider and at their statements, and the waits. */
  readonly steps: readonly Injection<string>[];
}

/** The chance of a fault in percent, for the first, second and third call of each hook. A fault at `reserve` aborts its key, so those are rarer. */
const FAULT_PERCENT: Readonly<Record<HookName, readonly number[]>> = {
  reserve: [15, 15],
  post: [40, 30, 20],
  release: [25, 20],
  lookUp: [25, 20],
};

/**
 * The chance in percent that the first call of each hook is *stopped*: paused at a statement, where a fault or a rival is injected. Most races need one exact
 * statement, so stops are frequent.
 */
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

/** Draws the number of a write, for a store without SQL. A call makes only a few writes there. */
const WRITE = fc.constantFrom(1, 1, 1, 2, 2, 3, 4, 5, 6);

type Faults = ListArbitrary<Injection<string>>;
type Decision = HooksSchedule['scenario']['decisions'][number];
type DrawnOrder = fc.Arbitrary<{ readonly decision: Decision; readonly faults: readonly Injection<string>[] }>;

const AT_CALLS = Object.keys(WIRE_FAULTS);
const AT_REQUESTS = SCHEDULED_REQUEST_FAULTS.map(({ name }) => name);
const AT_STATEMENTS = SCHEDULED_IN_STORES.filter(({ at }) => at.includes('statement'));

function stopIn(hook: string, percent: number, rows = AT_STATEMENTS, number: fc.Arbitrary<number> = STATEMENT): Faults {
  const names = rows.flatMap(({ name, hooks }) => (hooks.some((each) => each === hook) ? name : []));
  const at = number.map((nth) => `statement ${nth} of ${hook}#1`);
  return listWithPercentChance(percent, fc.tuple(plainRecord({ at, fault: fc.constantFrom(...names) })));
}

/** `at` names the call without its key. `hooksSchedules` adds the key. */
const faultAt = (at: string, percent: number, names: readonly string[]): Faults =>
  listWithPercentChance(percent, fc.tuple(plainRecord({ at: fc.constant(at), fault: fc.constantFrom(...names) })));

function faultsAt(prefix: string, names: readonly string[]): Faults {
  const atEachCall = Object.entries(FAULT_PERCENT).flatMap(([hook, percents]) =>
    percents.map((percent, index) => faultAt(`${prefix}${hook}#${index + 1}`, percent, names)),
  );
  return concatenated(...atEachCall);
}

const wait = (): Faults => listWithPercentChance<Injection<string>>(WAIT_PERCENT, fc.constant([WAIT]));

/** Draws one order when the options are unknown. Do not change what this draws, since users' seeds depend on it. */
function orderForAnyHooks(): DrawnOrder {
  const stops = Object.entries(STOP_PERCENT).map(([hook, percent]) => stopIn(hook, percent));
  return plainRecord({
    decision: fc.constantFrom('COMMIT', 'COMMIT', 'ABORT'),
    faults: concatenated(faultsAt('', AT_CALLS), faultsAt('request of ', AT_REQUESTS), ...stops, wait()),
  });
}

/** A schedule stops a call only in the first store. */
function stopsFitting(options: HooksOptions, hook: HookName, percent: number): readonly Faults[] {
  const { ledger } = options;
  const [, database] = storesIn(options)[0] ?? [];
  if (database === undefined) return [];
  const kind = typeof database === 'string' ? kindOfUrl(database) : database.kind;
  const isSql = kind === 'postgres' || kind === 'mysql';
  const rows = SCHEDULED_IN_STORES.filter(({ at }) => at.includes(isSql ? 'statement' : 'store write'))
    .filter(({ name }) => name !== 'lock-timeout' || kind === 'mysql')
    .filter(({ name }) => name !== 'rival-last-funds' || ledger !== undefined);
  return [stopIn(hook, percent, rows, isSql ? STATEMENT : WRITE)];
}

/** The faults of one hook. Each kind is drawn in about so many of 100 orders. */
function faultsFitting(options: HooksOptions, hook: HookName, percent: number): Faults {
  const { provider, database, ledger } = options;
  /** Hooks that have none of these options may call the test provider. */
  const sendsRequests = provider !== undefined || (database === undefined && ledger === undefined);
  const half = Math.ceil(percent / 2);
  const atRequests = [percent, half].map((each, index) =>
    faultAt(`request of ${hook}#${index + 1}`, each, AT_REQUESTS),
  );
  const stops = stopsFitting(options, hook, sendsRequests ? half : percent);
  return concatenated(faultAt(`${hook}#1`, half, AT_CALLS), ...(sendsRequests ? atRequests : []), ...stops);
}

function orderFitting(options: HooksOptions): DrawnOrder {
  const mayWait = (options.ledger ?? options.provider ?? options.database) !== undefined;
  const drawn = plainRecord({
    decision: fc.constantFrom('COMMIT', 'ABORT'),
    /** A fault at `reserve` often aborts its key, so it is rare in an order that is to be posted. */
    reserveBeforePost: faultsFitting(options, 'reserve', 15),
    reserveBeforeRelease: faultsFitting(options, 'reserve', 60),
    post: faultsFitting(options, 'post', 70),
    lookUp: faultsFitting(options, 'lookUp', 40),
    release: faultsFitting(options, 'release', 60),
    pause: mayWait ? wait() : fc.constant([]),
  });
  return drawn.map(({ decision, reserveBeforePost, reserveBeforeRelease, post, lookUp, release, pause }) => {
    if (decision === 'ABORT') return { decision, faults: [...reserveBeforeRelease, ...release] };
    /** The kit looks up only a post that was unclear. */
    return { decision, faults: [...reserveBeforePost, ...pause, ...post, ...(post.length > 0 ? lookUp : [])] };
  });
}

/**
 * Draws schedules for `runSchedule('hooks', …)`: up to four orders that the sink kit commits or aborts, with lost responses, late calls,
 * restarts and faults at requests.
 *
 * With `database`, a call may be held at a statement or a write, as in `{ at: 'key-1 statement 3 of reserve#1', fault: 'rival-reserve' }`.
 * With `provider`, `database` or `ledger`, a schedule may advance the clock before a post. Without `provider` or an effects file, each run
 * first makes one extra payment in a separate `dataDir`, to detect whether the hooks call the test provider.
 *
 * @param options The options of `runSchedule`. With these options, only faults are drawn that your hooks can meet.
 *
 * @example
 * const options = { ledger, provider: process.env.PAYMENTS_URL };
 * await fc.assert(
 *   fc.asyncProperty(hooksSchedules(options), (schedule) => runSchedule('hooks', createHooks, schedule, options)),
 * );
 */
export function hooksSchedules(options?: HooksOptions): fc.Arbitrary<HooksSchedule> {
  const order = options === undefined ? orderForAnyHooks() : orderFitting(options);
  const optionalOrder = listWithPercentChance(60, fc.tuple(order));
  return concatenated(optionalOrder, optionalOrder, optionalOrder, optionalOrder)
    .filter((orders) => orders.length > 0)
    .map((orders) => ({
      scenario: { decisions: orders.map(({ decision }) => decision) },
      steps: orders.flatMap(({ faults }, index) =>
        faults.map(({ at, fault }) => ({ at: `key-${index + 1} ${at}`, fault })),
      ),
    }));
}
