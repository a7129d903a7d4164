/** The named cases of a system: the draft's demonstration, stores that die in mid-commit, long times and many composites. */

import type { CaseRow } from '../../../../conformance/harness/case-row.ts';
import { Injector } from '../../../../conformance/harness/search/injector.ts';
import { NotReached } from '../../../../conformance/io/could-not-run.ts';
import { type SystemFile, storesIn } from './file.ts';
import { Play } from './play.ts';
import type { Fault, Scenario } from './scenario.ts';
import { CLAUSES, SystemTrial } from './trial.ts';

export const SUITE_VERSION = '3';

export interface SystemCase extends CaseRow {
  scenario(file: SystemFile): Scenario;
  /** Of a generated schedule. */
  readonly injector?: Injector<string>;
  /** Of a named case: the fault strikes once, at the first call that matches and follows one that matches `after`. */
  readonly strikes?: { readonly fault: Fault; readonly at: RegExp; readonly after?: RegExp; readonly missed: string };
  whyNot?(file: SystemFile): string | null;
}

export const HINT =
  'test the process of the first wrong step alone; it must reach the log by {log.url}, and its probe must list every reservation';

export const ONE: Scenario = { composites: [{ n: 1 }] };
/** More than a page of a usual size takes: 100, 128. */
const CROWD = 130;
const DECIDES = / coordinator writes COMMIT$/;
const UNDECIDED = 'the coordinator did not come to COMMIT through {log.url} and {world.url}';

export const alterable = ({ sinks }: SystemFile): string[] =>
  Object.keys(sinks).filter((name) => sinks[name]?.altered !== undefined);

const common = { clauses: CLAUSES, hint: HINT };

export const CLOSES: SystemCase = {
  ...common,
  id: 'act-closes',
  title: 'Nothing goes wrong: every sink posts once, and the receipt says EFFECTUATED.',
  clauses: [...CLAUSES, 'SYSTEM-PROGRESS'],
  scenario: () => ({ ...ONE, lingers: true }),
};

export const CASES: readonly SystemCase[] = [
  CLOSES,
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
    scenario: () => ONE,
    strikes: { fault: 'coordinator-dies', at: /^c1 \S+ commit$/, missed: UNDECIDED },
  },
  {
    ...common,
    id: 'coordinator-dies-before-commit',
    title: 'The coordinator dies with every vote in hand: the sinks write ABORT at their timers, and release.',
    scenario: () => ONE,
    strikes: { fault: 'coordinator-dies', at: DECIDES, missed: UNDECIDED },
  },
  {
    ...common,
    id: 'store-dies-in-decision',
    title: "The log's store is killed while it records COMMIT, before its reply.",
    scenario: () => ({ ...ONE, isPatient: true }),
    strikes: {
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
    scenario: () => ({ ...ONE, isPatient: true }),
    strikes: {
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
    clauses: CLOSES.clauses,
    scenario: () => ({ ...ONE, isFar: true }),
  },
  {
    ...common,
    id: 'dozens-of-calls-hang',
    title: 'The commits of eleven composites stay open at every sink, and nothing happens to a twelfth.',
    clauses: CLOSES.clauses,
    scenario: () => ({ ...ONE, hanging: 11 }),
  },
  {
    ...common,
    id: 'restart-after-a-crowd',
    title: `${CROWD} composites have ended. Once the log holds COMMIT for another one, coordinator, log and sinks are killed.`,
    clauses: [...CLAUSES, 'CEF-COO-22'],
    scenario: () => ({ ...ONE, isPatient: true, crowd: CROWD }),
    strikes: { fault: 'all-killed', at: /^c1 \S+ commit$/, missed: UNDECIDED },
  },
];

class Aimed extends Injector<string> {
  private readonly strikes: SystemCase['strikes'];

  constructor(strikes: SystemCase['strikes']) {
    super([]);
    this.strikes = strikes;
  }

  protected override planned(_id: string, call: string): string | undefined {
    if (this.strikes === undefined || this.injected.length > 0) return undefined;
    const { fault, at, after } = this.strikes;
    return at.test(call) && (after === undefined || this.points.some((each) => after.test(each.call)))
      ? fault
      : undefined;
  }
}

/**
 * The first composite of fresh processes is slow, and may miss its deadline before the call at which a fault is due. So
 * that a schedule goes the same way in the search and in a replay, one composite is played before it, and not judged.
 * False if it has not gone well.
 */
async function warmUp({ options: { transcript: _, ...options }, deployment }: SystemTrial): Promise<boolean> {
  const trial = new SystemTrial({ ...options, name: `${options.name}-warm-up` }, deployment);
  await new Play(trial, { ...ONE, isPatient: true }, new Injector<string>([])).run();
  return trial.failures.length === 0;
}

export async function playCase({ scenario, injector, strikes }: SystemCase, trial: SystemTrial): Promise<void> {
  const used = injector ?? new Aimed(strikes);
  const wanted = scenario(trial.deployment.file);
  const isHard = (wanted.isFar ?? wanted.crowd ?? wanted.hanging) !== undefined;
  const isCold = (isHard || (injector ?? strikes) !== undefined) && trial.deployment.schedules === 0;
  trial.showsTimeline = injector === undefined;
  const isSound = !isCold || (await trial.after(warmUp(trial)));
  /** What fails with one plain composite must not be put down to long times or to numbers. */
  if (isHard && !isSound) {
    await new Play(trial, { ...ONE, isPatient: true }, new Injector<string>([])).run();
    throw new NotReached('the plain composite before it did not take effect');
  }
  await new Play(trial, wanted, used).run();
  if (strikes !== undefined && used.injected.length === 0) throw new NotReached(strikes.missed);
}
