/**
 * Lists the named cases of a system, and runs a case: the Internet-Draft's demonstration, stores that die in mid-commit, long times and many composites. The
 * name of a fault point is like "c1 bank commit", "c1 coordinator writes COMMIT" or, for a store, "USER STORE TEXT". The base class `Injector` asks `planned`
 * for the fault at each point, and keeps the `points` so far. `NotReached` ends a case as not judged. Raise `SUITE_VERSION` when a case changes.
 */

import type { CaseRow } from '../../../../conformance/harness/case-row.ts';
import { Injector } from '../../../../conformance/harness/search/injector.ts';
import { NotReached } from '../../../../conformance/io/could-not-run.ts';
import { type SystemFile, storesIn } from './file.ts';
import { SystemRun } from './run-schedule.ts';
import type { SystemFaultName, SystemScenario } from './scenario.ts';
import { CLAUSES, SystemTrial } from './trial.ts';

export const SUITE_VERSION = '3';

export interface SystemCase extends CaseRow {
  scenario(file: SystemFile): SystemScenario;
  /** Only a generated schedule has an injector of its own. */
  readonly injector?: Injector<string>;
  /** A named case injects `fault` once, at the first call that matches `at` and follows one that matches `after`. `missed` is the message if none comes. */
  readonly plannedFault?: {
    readonly fault: SystemFaultName;
    readonly at: RegExp;
    readonly after?: RegExp;
    readonly missed: string;
  };
  whyNot?(file: SystemFile): string | null;
}

export const HINT =
  'test the process of the first wrong step alone; it must reach the log by {log.url}, and its probe must list every reservation';

export const ONE_COMPOSITE: SystemScenario = { composites: [{ n: 1 }] };
/** This is more than a page of a usual size takes: 100, 128. */
const CROWD = 130;
const DECIDES = / coordinator writes COMMIT$/;
const UNDECIDED = 'the coordinator did not come to COMMIT through {log.url} and {world.url}';

export const alterable = ({ sinks }: SystemFile): string[] =>
  Object.keys(sinks).filter((name) => sinks[name]?.altered !== undefined);

const common = { clauses: CLAUSES, hint: HINT };

export const FAULT_FREE_CASE: SystemCase = {
  ...common,
  id: 'act-closes',
  title: 'Nothing goes wrong: every sink posts once, and the receipt says EFFECTUATED.',
  clauses: [...CLAUSES, 'SYSTEM-PROGRESS'],
  scenario: () => ({ ...ONE_COMPOSITE, lingers: true }),
};

export const CASES: readonly SystemCase[] = [
  FAULT_FREE_CASE,
  {
    ...common,
    id: 'act-altered',
    title: "One child's act is altered after its approval: its digest differs, and nothing posts.",
    scenario: (file) => ({ composites: [{ n: 1, altered: alterable(file)[0] ?? '' }], lingers: true }),
    whyNot: (file) => (alterable(file).length > 0 ? null : 'no sink has "altered"'),
  },
  {
    ...common,
    id: 'coordinator-dies-after-commit',
    title: 'The coordinator dies once the log holds COMMIT: every sink finds the decision at its timer, and posts.',
    scenario: () => ONE_COMPOSITE,
    plannedFault: { fault: 'coordinator-dies', at: /^c1 \S+ commit$/, missed: UNDECIDED },
  },
  {
    ...common,
    id: 'coordinator-dies-before-commit',
    title: 'The coordinator dies with every vote in hand: the sinks write ABORT at their timers, and release.',
    scenario: () => ONE_COMPOSITE,
    plannedFault: { fault: 'coordinator-dies', at: DECIDES, missed: UNDECIDED },
  },
  {
    ...common,
    id: 'store-dies-in-decision',
    title: "The log's store is killed while it records COMMIT, before its reply.",
    scenario: () => ({ ...ONE_COMPOSITE, isPatient: true }),
    plannedFault: {
      fault: 'store-killed-after',
      at: /^log /,
      after: DECIDES,
      missed: 'the log sent its store none of "calls"',
    },
    whyNot: (file) => (storesIn(file, file.log.run).length > 0 ? null : 'the log has none of "stores"'),
  },
  {
    ...common,
    id: 'store-dies-in-commit',
    title: "A sink's store is killed while it commits the effect, before its reply.",
    scenario: () => ({ ...ONE_COMPOSITE, isPatient: true }),
    plannedFault: {
      fault: 'store-killed-after',
      at: /^(?!log |coordinator )/,
      after: DECIDES,
      missed: 'after COMMIT, no sink sent its store one of "calls"',
    },
    whyNot: (file) =>
      Object.values(file.sinks).some(({ run }) => storesIn(file, run).length > 0)
        ? null
        : 'no sink has one of "stores"',
  },
  {
    ...common,
    id: 'promises-of-weeks',
    title: 'Promises and the deadline are 25 days away, more than 31 bits of ms hold, and nothing goes wrong.',
    clauses: FAULT_FREE_CASE.clauses,
    scenario: () => ({ ...ONE_COMPOSITE, isFar: true }),
  },
  {
    ...common,
    id: 'dozens-of-calls-hang',
    title: 'The commits of eleven composites stay open at every sink, and nothing happens to a twelfth.',
    clauses: FAULT_FREE_CASE.clauses,
    scenario: () => ({ ...ONE_COMPOSITE, hanging: 11 }),
  },
  {
    ...common,
    id: 'restart-after-a-crowd',
    title: `${CROWD} composites have ended. Once the log holds COMMIT for another one, coordinator, log and sinks are killed.`,
    clauses: [...CLAUSES, 'CEF-COO-22'],
    scenario: () => ({ ...ONE_COMPOSITE, isPatient: true, crowd: CROWD }),
    plannedFault: { fault: 'all-killed', at: /^c1 \S+ commit$/, missed: UNDECIDED },
  },
];

class SingleFaultInjector extends Injector<string> {
  private readonly plannedFault: SystemCase['plannedFault'];

  constructor(plannedFault: SystemCase['plannedFault']) {
    super([]);
    this.plannedFault = plannedFault;
  }

  protected override planned(_id: string, call: string): string | undefined {
    if (this.plannedFault === undefined || this.injected.length > 0) return undefined;
    const { fault, at, after } = this.plannedFault;
    return at.test(call) && (after === undefined || this.points.some((each) => after.test(each.call)))
      ? fault
      : undefined;
  }
}

/**
 * Runs one composite that is not judged, and returns whether it went well. The first composite of fresh processes is slow, and may miss its deadline before
 * the call at which a fault is due. After this warm-up, a schedule goes the same way in the search and in a replay.
 */
async function warmUp({ options: { transcript: _, ...options }, deployment }: SystemTrial): Promise<boolean> {
  const trial = new SystemTrial({ ...options, name: `${options.name}-warm-up` }, deployment);
  await new SystemRun(trial, { ...ONE_COMPOSITE, isPatient: true }, new Injector<string>([])).run();
  return trial.failures.length === 0;
}

export async function runSystemCase(
  { scenario, injector, plannedFault }: SystemCase,
  trial: SystemTrial,
): Promise<void> {
  const used = injector ?? new SingleFaultInjector(plannedFault);
  const wanted = scenario(trial.deployment.file);
  const isLongOrLarge = (wanted.isFar ?? wanted.crowd ?? wanted.hanging) !== undefined;
  const isCold = (isLongOrLarge || (injector ?? plannedFault) !== undefined) && trial.deployment.schedulesRun === 0;
  trial.showsTimeline = injector === undefined;
  const hasWarmUpPassed = !isCold || (await trial.restartClockAfter(warmUp(trial)));
  /** A failure with one plain composite must not be blamed on long times or large numbers. */
  if (isLongOrLarge && !hasWarmUpPassed) {
    await new SystemRun(trial, { ...ONE_COMPOSITE, isPatient: true }, new Injector<string>([])).run();
    throw new NotReached('the plain composite before it did not take effect');
  }
  await new SystemRun(trial, wanted, used).run();
  if (plannedFault !== undefined && used.injected.length === 0) throw new NotReached(plannedFault.missed);
}
