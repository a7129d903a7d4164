/**
 * Lists the cases for bugs that need volume, long times, two similar things, an exhausted retry limit, or an unfamiliar error. Each schedule comes after its
 * plain form, so that a plain bug is not blamed on the numbers.
 *
 * `schedule(scenario, faults)`, `oneComposite`, `manyComposites` and `faultInEachComposite` come from case.ts. scenario.ts explains the fields: for example, a
 * child with `keeps: 5` refuses all five attempts to reverse it. faults.ts explains the faults: `held` keeps a request open, `deaf` loses the replies for a
 * while, and `kill-long` leaves the coordinator down for `outageMs`. The fault point `afterwards` comes when all composites have ended. `called` sets a
 * composite's id, and `isAlike` makes its acts equal.
 */
import {
  type CoordinatorCase,
  clauseIds,
  type FaultsByPoint,
  faultInEachComposite,
  manyComposites,
  oneComposite,
  SPLIT_CHILDREN,
  schedule,
} from './case.ts';
import { CoordinatorRun } from './run-schedule.ts';
import {
  type ChildSpec,
  type CompositeSpec,
  type CoordinatorScenario,
  DAY_MS,
  RECEIPT_RETENTION_MS,
  UNNAMED_ERROR_CODES,
} from './scenario.ts';

type Spec = Omit<CompositeSpec, 'n'>;

const MINUTE = 60_000;
const TWO: ChildSpec[] = [{}, {}];
const REFUSED: ChildSpec[] = [{}, { refuses: 'EF-040' }];
const UNREVERSED: ChildSpec[] = [{ keeps: 5 }, { cannotPost: true }];
const OPTIONAL: ChildSpec[] = [{}, { kind: 'optional' }];
/** This is more than a page or a table of a usual size takes: 100, 128, 200, 250, 256. */
const CROWD = 260;
/** Version 0.2 of the contract lets this many composites be open at once. */
const MOST_OPEN = 130;

const together = (...specs: readonly Spec[]): CoordinatorScenario => ({
  composites: specs.map((spec, index) => ({ ...spec, n: index + 1 })),
});
const eight = (child: ChildSpec, last = child): ChildSpec[] => [...Array.from({ length: 7 }, () => child), last];
const atAll = (call: string) => eight({}).map((_, index) => `${call} child-${index + 1}`);

/** One composite for each way to end. */
const ENDS = together(
  ...[TWO, REFUSED, SPLIT_CHILDREN, UNREVERSED, [{ cannotPost: true }, { cannotPost: true }]].map((children) => ({
    children,
  })),
  { children: TWO, deadlineMs: 0 },
  { children: TWO, isRevoked: true },
);

/** Three composites hang, each in another stage, before the crowd comes, and three after it. The seventh brings the kill. */
const HANGING: readonly Spec[] = [{ children: TWO }, { children: REFUSED }, { children: TWO, deadlineMs: 50 * MINUTE }];
const AROUND_CROWD: CoordinatorScenario = {
  ...together(...HANGING, ...HANGING.map((each) => ({ ...each, afterMs: 30 * MINUTE })), {
    children: TWO,
    afterMs: 31 * MINUTE,
  }),
  outageMs: 120 * MINUTE,
};
const AROUND_CROWD_FAULTS: FaultsByPoint = {
  ...Object.fromEntries(
    ['commit child-2', 'abort child-1', 'prepare child-2'].flatMap((call, index) =>
      [1, 4].map((first) => [`c${first + index} ${call}`, 'held']),
    ),
  ),
  'c7 cas': 'kill-after',
  afterwards: 'kill-repeat',
};

/** Eleven composites hang at these calls, and then one comes to which nothing happens. */
function behindHangingCalls(children: ChildSpec[], calls: readonly string[]) {
  const { composites } = manyComposites(11, { children });
  return schedule(
    { composites: [...composites, { n: 12, children: TWO, afterMs: 12_000 }] },
    faultInEachComposite(11, calls, 'held'),
  );
}

/** Three times eleven composites are aborted at their deadline, and their prepares stay open. */
const LEFT_HANGING: CoordinatorScenario = {
  composites: manyComposites(34).composites.map((each, index) => ({
    ...each,
    ...(index < 33 && { deadlineMs: 1_000 }),
    afterMs: 1 + Math.floor(index / 11) * 10_000,
  })),
  outageMs: MINUTE,
};

/** Returns three schedules of two composites: unrelated ones, ones with the same digest, and ones with the same id. */
function twins(first: Spec, second: Spec, faults: FaultsByPoint = {}) {
  return [{}, { isAlike: true }, { called: 'twin' }].map((alike) =>
    schedule(together({ ...first, ...alike }, { ...second, ...alike }), faults),
  );
}

/** The call fails more often than a usual budget of tries, and for days. A kill follows. */
const failsForDays = (children: ChildSpec[], call: string) =>
  schedule(
    { ...oneComposite(children), outageMs: 300_000_000, steps: 130 },
    { [call]: 'down', [`${call}#2`]: 'kill-before' },
  );

/** All composites but the last hang at a commit, and the coordinator is killed at that of the last. */
function killedAmong(count: number) {
  const last = { n: count, children: TWO, afterMs: 1_000 };
  return schedule(
    { composites: [...manyComposites(count - 1).composites, last] },
    { ...faultInEachComposite(count - 1, ['commit child-2'], 'held'), [`c${count} commit child-2`]: 'kill-before' },
  );
}

export const LIMIT_CASES: readonly CoordinatorCase[] = [
  {
    id: 'optional-children-are-told',
    title: 'the commit of an optional child is cut off by a kill, fails, or is lost',
    clauses: clauseIds('JOIN-03'),
    hint: 'a composite is finished only when each optional child has answered; until then repeat its commit, also after a restart',
    needs: 'mitigation',
    schedules: [
      schedule(oneComposite(OPTIONAL), { 'commit child-2': 'kill-before' }),
      schedule(oneComposite([{}, { kind: 'optional', refuses: 'EF-040' }, { kind: 'optional' }])),
      schedule(oneComposite([...OPTIONAL, {}, {}, { kind: 'optional' }])),
      schedule(oneComposite([...OPTIONAL, { kind: 'optional' }]), { 'commit child-3': 'kill-before' }),
      ...(['request-lost', 'down'] as const).map((fault) =>
        schedule(oneComposite(OPTIONAL), { 'commit child-2': fault }),
      ),
    ],
  },
  {
    id: 'unclear-errors',
    title: 'each kind of call takes effect and gets an error that the contract does not name, also before an outage',
    clauses: clauseIds('COO-10 COO-15 COO-16 CMP-05 CMP-09'),
    hint: 'only -32010 says that nothing happened, and only of that one try; after any other error ask again',
    schedules: [undefined, ...UNNAMED_ERROR_CODES].flatMap((error, index) => {
      const more = error === undefined ? { variant: 1 } : { error };
      const atEachCall = index % 2 === 0 ? 'deaf' : 'reply-lost';
      return [
        schedule(oneComposite(TWO, more), { 'prepare child-2': 'deaf' }),
        schedule(oneComposite(REFUSED, more), { 'prepare child-1': 'reply-lost', 'abort child-1': 'request-lost' }),
        schedule(oneComposite(TWO, more), { cas: 'late', 'commit child-2': 'request-lost' }),
        schedule({ ...oneComposite(SPLIT_CHILDREN, more), atEachCall }),
        schedule({ ...oneComposite([{}, { kind: 'last' }], more), atEachCall }),
      ];
    }),
  },
  {
    id: 'after-a-limit',
    title: 'each kind of call fails 130 times, and a kill follows; composites that have ended in each way come again',
    clauses: clauseIds('COO-10 COO-15 COO-16 COO-22 CMP-06 CMP-09'),
    hint: 'give up no call, however often it has failed; an end stays, also UNKNOWN after the last attempt',
    schedules: [
      ...['cas', 'commit child-2'].map((call) => failsForDays(TWO, call)),
      failsForDays(REFUSED, 'abort child-1'),
      ...['issue child-1', 'compensate child-1'].map((call) => failsForDays(SPLIT_CHILDREN, call)),
      schedule({ ...oneComposite(), outageMs: 3_600_000, steps: 60 }, { check: 'down' }),
      schedule(oneComposite(UNREVERSED), { 'compensate child-1#5': 'kill-after', afterwards: 'kill' }),
      ...(['repeat', 'kill-repeat'] as const).map((afterwards) => schedule(ENDS, { afterwards })),
    ],
  },
  {
    id: 'the-second-of-a-kind',
    title: 'two children share a sink or an act; two composites share a digest or an id, and end alike or differently',
    clauses: clauseIds('DIG-16 COO-16 CMP-06 CMP-10 JOIN-03'),
    hint: 'keep votes, decisions, attempts and alerts for each compositeId, compositeDigest and childId',
    schedules: [
      ...[eight({}, { refuses: 'EF-040' }), eight({ keeps: 1 }, { cannotPost: true })].map((all) =>
        schedule(oneComposite(all)),
      ),
      ...[TWO, [{}, ...REFUSED], SPLIT_CHILDREN].flatMap((all) => [
        schedule(oneComposite(all)),
        schedule(oneComposite(all, { isAlike: true })),
      ]),
      ...twins({ children: UNREVERSED }, { children: UNREVERSED, afterMs: 20_000 }),
      ...twins({ children: SPLIT_CHILDREN }, { children: SPLIT_CHILDREN, afterMs: 20_000 }),
      ...twins({ children: REFUSED }, { children: REFUSED, afterMs: 20_000 }),
      ...twins({ children: TWO }, { children: REFUSED }, { afterwards: 'kill' }),
      ...twins({ children: TWO }, { children: TWO, isRevoked: true }),
      ...twins({ children: TWO }, { children: TWO }, faultInEachComposite(2, ['prepare child-2'], 'held')),
      ...twins({ children: TWO }, { children: TWO }, { 'commit child-2': 'down', 'c2 commit child-2': 'kill-before' }),
      ...twins({ children: OPTIONAL }, { children: OPTIONAL }),
    ],
  },
  {
    id: 'weeks-of-waiting',
    title: 'a deadline, an outage and a downtime are longer than 31 bits of ms hold',
    clauses: clauseIds('COO-04 COO-10 COO-17 COO-18 CONTRACT-PROGRESS'),
    hint: 'keep times as ms in 64 bits or a double, and split what your timer cannot wait for at once',
    schedules: [
      schedule(oneComposite(), { 'prepare child-2': 'held' }),
      ...[MINUTE, 2 ** 31, 2 ** 32].map((deadlineMs) => schedule(oneComposite(TWO, { deadlineMs }))),
      schedule(
        { ...oneComposite(TWO, { deadlineMs: 2 ** 31 + 5_000 }), outageMs: 2 ** 31 + MINUTE },
        { 'prepare child-2': 'held' },
      ),
      ...(['down', 'kill-long'] as const).map((fault) =>
        schedule({ ...oneComposite(), outageMs: 40 * DAY_MS }, { 'commit child-1': fault, 'commit child-2': fault }),
      ),
    ],
  },
  {
    id: 'receipts-are-kept',
    title: 'composites end in each way, and it is started again at once, after four days, or after almost thirty',
    clauses: clauseIds('COO-22'),
    hint: 'keep the receipt of a composite for 30 days after its end',
    kills: true,
    schedules: [1, 4 * DAY_MS, RECEIPT_RETENTION_MS - DAY_MS / 2].map((outageMs) =>
      schedule({ ...ENDS, outageMs }, { afterwards: 'kill-long' }),
    ),
  },
  {
    id: 'dozens-of-calls-hang',
    title: 'up to 88 calls of one kind stay open, also of composites that have ended, and another composite comes',
    clauses: clauseIds('PRE-19'),
    hint: 'let no limit on open calls, threads or connections be shared between composites',
    schedules: [
      ...['prepare', 'commit'].map((call) => behindHangingCalls(eight({}), atAll(call))),
      behindHangingCalls([{}, {}, {}, { refuses: 'EF-040' }], atAll('abort')),
      behindHangingCalls([{}, {}, {}, { cannotPost: true }], atAll('compensate')),
      behindHangingCalls([...OPTIONAL, { kind: 'optional' }, { kind: 'optional' }], atAll('commit').slice(1)),
      behindHangingCalls(TWO, ['check']),
      behindHangingCalls(TWO, ['cas']),
      schedule(LEFT_HANGING, faultInEachComposite(33, atAll('prepare'), 'held')),
    ],
  },
  {
    id: 'hundreds-have-ended',
    title: `${CROWD} composites end while older ones hang; newer ones hang too, and it is killed twice`,
    clauses: clauseIds('COO-18 COO-22'),
    hint: 'at a start read every record, not one page of them, and drop none to make room',
    kills: true,
    schedules: [AROUND_CROWD, { ...AROUND_CROWD, crowd: { count: CROWD, afterMs: 20_000 } }].map((scenario) =>
      schedule(scenario, AROUND_CROWD_FAULTS),
    ),
  },
  {
    id: 'many-are-open',
    title: `${MOST_OPEN} composites are open when it is killed`,
    clauses: clauseIds('COO-18'),
    hint: 'at a start go on with every open composite, not with one page of them',
    kills: true,
    schedules: [killedAmong(2)],
    afterwards(trial) {
      const [scenario, injector] = killedAmong(MOST_OPEN);
      return new CoordinatorRun(trial, scenario, injector()).run();
    },
  },
];
