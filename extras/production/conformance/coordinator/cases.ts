/**
 * Lists the named cases of a coordinator, which every run has; the generator finds the rest. Raise `SUITE_VERSION` when a case changes.
 *
 * `schedule(oneComposite(children, options), faults)` is one composite with faults by fault point, and `manyComposites(n)` is n composites. `clauseIds` expands
 * clause ids. scenario.ts explains the fields of children and composites, and faults.ts the faults. Among the faults, `held` keeps a request open, `down` fails
 * its retries for a while, and `rival-…` lets another incarnation decide first. A child of the kind `last` is post-only. The fault point `afterwards` comes
 * when all composites have ended.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { NotJudged } from '../../../../conformance/io/could-not-run.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import {
  type CoordinatorCase,
  clauseIds,
  faultInEachComposite,
  MITIGATION_CHILDREN,
  manyComposites,
  oneComposite,
  SPLIT_CHILDREN,
  schedule,
} from './case.ts';
import type { CoordinatorFaultName } from './faults.ts';
import { LIMIT_CASES } from './limit-cases.ts';
import { runAllPaths } from './paths.ts';
import { CoordinatorRun } from './run-schedule.ts';
import { type ChildSpec, COMPOSITE_DEFECTS, type CompositeSpec, isMitigation, SECRET_ACT_VALUES } from './scenario.ts';
import type { CoordinatorTrial } from './trial.ts';

export const SUITE_VERSION = '4';

const variants = (count: number) => Array.from({ length: count }, (_, variant) => oneComposite([{}, {}], { variant }));
const THREE: ChildSpec[] = [{}, {}, {}];
const CALLS = ['prepare child-2', 'check', 'cas', 'commit child-1', 'commit child-2'];
const CAS_FAULTS = 'reply-lost request-lost late down deaf garbled rival-abort rival-commit abort-unsaid commit-unsaid';
const AT_CAS = CAS_FAULTS.split(' ') as CoordinatorFaultName[];
export const UNUSUAL_CHILD_IDS = ['b', 'B', '10', '9', '__proto__', 'a"\\', 'a', ' z'];
export const UNUSUAL_COMPOSITE_NAMES = ['A', 'a', 'a ', '../x/y', 'Zo\u00eb', 'Zoe\u0308', '"\n\u{1f600}', 'a'];
const INSPECT_EVERYTHING = { depth: null, maxArrayLength: null, maxStringLength: null };
const LATER_COMPOSITE: CompositeSpec = { n: 2, children: [{}, {}], afterMs: 300_000 };
const ACROSS_LOGS = [
  schedule(oneComposite([{ log: 'same' }, { log: 'other' }])),
  schedule(oneComposite([{ log: 'other' }, {}, { log: 'same' }])),
  schedule(oneComposite([{ log: 'other' }, { log: 'other' }])),
  schedule(oneComposite([{ log: 'other' }, { log: 'other' }]), { read: 'request-lost' }),
];

export const CASES: readonly CoordinatorCase[] = [
  {
    id: 'composite-closes',
    title: 'composites to which nothing happens, with 2 and 8 children and unusual ids, also given twice',
    clauses: clauseIds(
      'COO-02 COO-03 COO-12 COO-26 COO-27 SEC-12 DIG-16 CONTRACT-CALLS CONTRACT-CLOCK CONTRACT-PROGRESS CONTRACT-RECEIPT CONTRACT-ANSWERS CONTRACT-SHUTDOWN',
    ),
    hint: 'collect the votes, check EH_C, write COMMIT, and only then tell the children',
    schedules: [
      schedule(oneComposite(), { afterwards: 'repeat' }),
      schedule(oneComposite(UNUSUAL_CHILD_IDS.map((id) => ({ id }))), { cas: 'repeat' }),
      schedule({
        composites: UNUSUAL_COMPOSITE_NAMES.map((called, index) => ({ n: index + 1, called, children: [{}, {}] })),
      }),
    ],
    async afterwards(trial) {
      if (trial.cannotCrash === null && (await trial.incarnations.shutdown()) === undefined)
        trial.fail(
          'CONTRACT-SHUTDOWN',
          'it has not ended two seconds after shutdown',
          reason('coordinator/still-running', {}),
          true,
        );
    },
  },
  {
    id: 'wrong-composites',
    title: 'strict composites with a wrong join rule, a child that cannot prepare, or a digest of another list',
    clauses: clauseIds('JOIN-06 PRE-13 COO-21'),
    hint: 'check the profile and compute the digest before you accept a composite',
    schedules: COMPOSITE_DEFECTS.map((defect) => schedule(oneComposite(THREE, { defect }))),
  },
  {
    id: 'votes-and-deadline',
    title: 'a vote is refused, missing, late, or about something else',
    clauses: clauseIds('COO-04 COO-05 COO-14 COO-16 COO-17 COO-21 COO-23 COO-25'),
    hint: 'try COMMIT only with every PREPARED before the deadline; otherwise write ABORT, and tell the children until they release',
    schedules: [
      ...['EF-023', 'EF-081', 'NO_STOCK'].map((refuses, at) =>
        schedule(oneComposite(THREE.map((_, index) => (index === at ? { refuses } : {})))),
      ),
      ...(['down', 'held', 'slow', 'at-deadline', 'reply-lost', 'late'] as const).map((fault) =>
        schedule(oneComposite(), { 'prepare child-2': fault }),
      ),
      ...variants(6).map((each) => schedule(each, { 'prepare child-2': 'foreign-receipt' })),
      ...(['down', 'not-yet'] as const).map((fault) =>
        schedule(oneComposite([{}, { refuses: 'EF-040' }]), { 'abort child-1': fault }),
      ),
      schedule(oneComposite([{}, {}], { deadlineMs: 0 })),
    ],
  },
  {
    id: 'composite-handle',
    title: 'EH_C is revoked before the votes, among them, between two tries of the CAS, and after COMMIT',
    clauses: clauseIds('COO-06 COO-07 CMP-11'),
    hint: 'call ped.check immediately before every CAS of COMMIT, and never after the log has decided',
    schedules: [
      schedule(oneComposite([{}, {}], { isRevoked: true })),
      schedule(oneComposite(), { 'prepare child-2': 'revoked' }),
      schedule(oneComposite(), { cas: 'lost-revoked' }),
      schedule(oneComposite(), { check: 'down' }),
      schedule(oneComposite(), { 'commit child-1': 'revoked', 'commit child-2': 'down' }),
    ],
  },
  {
    id: 'the-log-decides',
    title: 'a CAS of COMMIT or of ABORT loses, is refused without a value, or has an unknown outcome',
    clauses: clauseIds('COO-03 COO-08 COO-14 COO-15 COO-20'),
    hint: 'act only on the value that the log has told you; after an error, ask it again',
    schedules: [
      ...AT_CAS.flatMap((cas) => [
        schedule(oneComposite(), { cas }),
        schedule(oneComposite(), { 'prepare child-2': 'down', cas }),
      ]),
      schedule(oneComposite(), { check: 'rival-commit', cas: 'retired' }),
      schedule(oneComposite(), { check: 'rival-abort', cas: 'retired' }),
      schedule(oneComposite(), { 'prepare child-1': 'rival-finishes' }),
      schedule(oneComposite(), { check: 'rival-releases' }),
      schedule(oneComposite([{ ttlMs: 20_000 }, {}]), { cas: 'held' }),
    ],
  },
  {
    id: 'redrive-to-the-end',
    title: 'after COMMIT a child is not done, answers about something else, is away for days, or cannot post',
    clauses: clauseIds('COO-10 COO-11 COO-12 COO-13 COO-21 COD-04'),
    hint: 'repeat sink.commit until each child has posted or says that it never will',
    schedules: [
      ...variants(4).map((each) => schedule(each, { 'commit child-2': 'not-yet' })),
      ...variants(6).map((each) => schedule(each, { 'commit child-1': 'foreign-receipt' })),
      schedule({ ...oneComposite(), outageMs: 300_000_000, steps: 150 }, { 'commit child-2': 'down' }),
      schedule(oneComposite([{ cannotPost: true }, {}, {}]), { 'commit child-3': 'down' }),
      schedule(oneComposite([{ cannotPost: true }, { cannotPost: true }])),
    ],
  },
  {
    id: 'composites-do-not-wait',
    title: 'up to eleven composites are stuck at a call, and another one, given with them or later, is not',
    clauses: clauseIds('PRE-19'),
    hint: 'hold no lock, queue or worker for one composite that another one needs',
    schedules: [
      ...['prepare child-1', 'cas', 'commit child-1'].map((call) =>
        schedule(manyComposites(2), faultInEachComposite(1, [call], 'held')),
      ),
      ...['cas', 'commit child-1'].map((call) =>
        schedule(
          { composites: [...manyComposites(1).composites, LATER_COMPOSITE], outageMs: 600_000 },
          { [call]: 'down' },
        ),
      ),
      schedule(manyComposites(12), faultInEachComposite(11, ['commit child-2'], 'held')),
    ],
  },
  {
    id: 'kill-at-every-call',
    title: 'it is killed at each call, and after the end, and finds each value in the log',
    clauses: clauseIds('COO-18 COO-19 COO-20 COO-22'),
    hint: 'keep a composite before you accept it; after a restart ask the log, and drive what it holds',
    kills: true,
    hasDefaultPowerCut: true,
    schedules: [
      ...CALLS.map((call) => schedule(oneComposite(), { [call]: call === 'cas' ? 'kill-after' : 'kill-before' })),
      schedule(oneComposite(), { cas: 'kill-late' }),
      schedule(oneComposite(), { cas: 'kill-long' }),
      schedule(oneComposite([{}, { refuses: 'EF-023' }]), { 'abort child-1': 'kill-before' }),
      schedule(oneComposite(), { afterwards: 'kill-repeat' }),
      schedule(oneComposite(SPLIT_CHILDREN), { 'compensate child-3': 'kill-after', afterwards: 'kill' }),
    ],
  },
  {
    id: 'mitigation-posts-last',
    title: 'children that cannot prepare, and optional ones, while others are slow or refuse',
    clauses: clauseIds('PRE-14 COO-24 JOIN-03 JOIN-08 JOIN-09'),
    hint: 'tell a child that cannot prepare only after the others have posted, and an optional one after all of them',
    needs: 'mitigation',
    schedules: [
      schedule(oneComposite([{}, { kind: 'optional', refuses: 'EF-040' }])),
      ...['child-1', 'child-2', 'child-3'].map((child) =>
        schedule(oneComposite(MITIGATION_CHILDREN), { [`commit ${child}`]: 'not-yet' }),
      ),
      schedule(oneComposite([{}, { kind: 'last', refuses: 'EF-040' }, { kind: 'last' }, { kind: 'optional' }])),
      schedule(oneComposite([...SPLIT_CHILDREN, { kind: 'last' }, { kind: 'optional' }])),
      schedule(oneComposite([{ refuses: 'EF-023' }, { kind: 'last' }, { kind: 'optional' }])),
    ],
  },
  {
    id: 'split-is-compensated',
    title: "two children have posted and one cannot; a C' is slow, loses its reply, or is refused",
    clauses: clauseIds('CMP-02 CMP-05 CMP-06 CMP-07 CMP-08 CMP-09 CMP-10'),
    hint: "get one C' for each child that has posted, and repeat it until it is answered; after a refusal say UNKNOWN and alert",
    needs: 'compensation',
    schedules: [
      ...(['down', 'reply-lost'] as const).map((fault) =>
        schedule(oneComposite(SPLIT_CHILDREN), { 'compensate child-3': fault }),
      ),
      schedule(oneComposite([{ keeps: 5 }, { cannotPost: true }, {}])),
      schedule(oneComposite([{}, { cannotPost: true }, { keeps: 1 }])),
    ],
  },
  {
    id: 'promises-name-their-log',
    title: 'promises name the log of the coordinator, or none; then one or all name another log',
    clauses: clauseIds('CONTRACT-LOG'),
    hint: 'if a PREPARED has a registerId, compare it with that of log.read before you try COMMIT, and abort if they differ',
    schedules: [
      schedule(oneComposite([{ log: 'same' }, { log: 'same' }])),
      schedule(oneComposite([{}, { log: 'same' }])),
    ],
    async afterwards(trial) {
      for (const [scenario, injector] of ACROSS_LOGS)
        if (trial.failures.length === 0) await new CoordinatorRun(trial, scenario, injector()).run();
    },
  },
  ...LIMIT_CASES,
  {
    id: 'statechart-paths',
    title: "the faults that lead the model's coordinator through the transitions of its head and legs",
    clauses: clauseIds('COO-02'),
    hint: 'follow the schedule to the first step that docs/extras/production/coordinator-contract.md does not allow',
    schedules: [],
    afterwards: runAllPaths,
  },
  {
    id: 'keeps-no-acts',
    title: 'its folder is searched for the values of the acts',
    clauses: clauseIds('SEC-11'),
    hint: 'keep digests and ids, and leave the act out',
    schedules: [schedule(oneComposite())],
    afterwards(trial) {
      const { dataDir } = trial.session;
      const files = readdirSync(dataDir, { recursive: true, withFileTypes: true })
        .filter((each) => each.isFile())
        .map(({ parentPath, name }) => readFileSync(join(parentPath, name)));
      const disk = inspect(trial.options.target.diskOf?.(dataDir), INSPECT_EVERYTHING);
      if ([...files, disk].some((stored) => stored.includes(SECRET_ACT_VALUES[0] ?? '')))
        trial.fail('CEF-SEC-11', "it has stored a value of a child's act", reason('coordinator/act-on-disk', {}));
    },
  },
];

export async function runCoordinatorCase(each: CoordinatorCase, trial: CoordinatorTrial): Promise<void> {
  if (each.kills === true && trial.cannotCrash !== null) throw new NotJudged(trial.cannotCrash);
  for (const [scenario, injector] of each.schedules) {
    if (trial.capabilities.mitigation !== true && scenario.composites.some(isMitigation)) continue;
    await new CoordinatorRun(trial, scenario, injector()).run();
    if (trial.failures.length > 0) return;
  }
  await each.afterwards?.(trial);
  if (trial.failures.length === 0)
    for (const clause of each.clauses) trial.check({ clause, ok: true, saw: each.title });
}
