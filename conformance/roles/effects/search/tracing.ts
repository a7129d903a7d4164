/** After the search, a failure whose harmful write is not known is played once more. That can only add to its cause and marks. */
import { isDeepStrictEqual } from 'node:util';
import { Driver, type DriverOptions } from '../../../search/driver.ts';
import { type FaultSchedule, scheduleText } from '../../../search/faults.ts';
import type { TreeResult } from '../../../search/tree-search.ts';
import { withJump } from './jumps.ts';
import { caseIdOf, type Run, runSchema } from './run.ts';

type Play = (schedule: FaultSchedule, root: Run | undefined, record: string) => Promise<Run | undefined>;

/** Without the marks, and the texts, which may have ids and times of the program's own. */
const courseOf = ({ broken, ending, harms, story }: Run): unknown => [
  broken,
  ending,
  harms.map(({ reason }) => reason.code),
  story.map(({ kind, from, to, changed }) => [
    kind,
    from,
    to,
    changed.filter((mark) => !harms.some(({ effect }) => effect === mark)),
  ]),
];

export async function traced(tree: TreeResult<Run>, options: DriverOptions, play: Play): Promise<TreeResult<Run>> {
  const driver = new Driver(options);
  const failures = await driver.each(tree.failures, async (failure) => {
    const { label, schedule, run } = failure;
    const harm = run.harms.find((each) => caseIdOf(each) === label);
    if (harm?.isTraceable !== true) return failure;
    const root = schedule.length === 0 ? undefined : tree.levels[0]?.nodes[0]?.run;
    const again = await driver.once({ key: `trace of ${label} in ${scheduleText(schedule)}`, schema: runSchema }, () =>
      play(withJump(schedule, run.time?.jumpMs), root, harm.effect ?? ''),
    );
    const seen = again?.harms.find((each) => caseIdOf(each) === label)?.lastChange;
    if (!again || !seen || !isDeepStrictEqual(courseOf(again), courseOf(run))) return failure;
    const harms = run.harms.map((each) => (each === harm ? { ...harm, cause: `${harm.cause}. ${seen}` } : each));
    const story = run.story.map((row, index) =>
      again.story[index]?.text === row.text ? { ...row, changed: again.story[index].changed } : row,
    );
    return { ...failure, run: { ...run, harms, story } };
  });
  return { ...tree, failures };
}
