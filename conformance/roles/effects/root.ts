/** The run without faults. Each action has a run of its own, so a schedule needs to play only one. */
import { pooled } from '../../search/pooled.ts';
import { type Point, shapeOf } from '../../search/tree.ts';
import { missedIn } from './file/lookups.ts';
import type { Spec } from './file/spec.ts';
import type { Part } from './job.ts';
import { needsPreparation, partnersOf, pointOf } from './subjects/partners.ts';
import { excused, type Run } from './subjects/run.ts';

type Play = (part: Part) => Promise<Run | undefined>;

/** Undefined if the search was ended first. */
export async function playRoot(spec: Spec, jobs: number, play: Play): Promise<Run | undefined> {
  const { actions } = spec;
  const parts = actions.length === 0 ? [undefined] : actions;
  const playAll = (pollingTransactions: readonly string[]) =>
    pooled(parts, jobs, (action) => play({ schedule: [], root: undefined, action, pollingTransactions }));
  const firstRuns = await playAll([]);
  /** A poller is known only at the end of a run. Its commits were counted as points, so the run is played again without them. */
  const polls = pollingTransactionsOf(firstRuns);
  const hasPoints = firstRuns.some(({ points }) => points.length > 0);
  const runs = polls.length > 0 && hasPoints ? await playAll(polls) : firstRuns;
  if (runs.length < parts.length) return undefined;
  const bad = runs.find(({ broken, unjudged }) => broken.length > 0 || unjudged !== null);
  if (bad !== undefined) return unlessMisnamed(bad, runs);
  const root = joined(runs);
  /** A further job would first have to start its own process. */
  return root && withPartners(root, spec, Math.min(jobs, parts.length), play);
}

const pollingTransactionsOf = (runs: readonly Run[]): string[] => [
  ...new Set(runs.flatMap(({ pollingTransactions = [] }) => pollingTransactions)),
];

/** A program that fails without faults is not blamed if the file has a name that none of the runs has found. */
function unlessMisnamed(bad: Run, runs: readonly Run[]): Run {
  const names = { found: runs.flatMap((run) => run.names.found), missed: bad.names.missed };
  const [miss] = missedIn([names]);
  const failure = bad.harms.find(({ rule }) => rule === 'EFFECT-WORKS');
  const seen = failure === undefined ? '' : `. It may only follow from this: ${failure.harm}; ${failure.cause}`;
  return miss?.isDecisive === true && bad.broken.length > 0
    ? excused({ ...bad, names }, 'adapter', `${miss.text}${seen}`)
    : { ...bad, names };
}

/** Learns where a partner can meet an action once the partner's own steps and earlier actions are done. */
async function withPartners(root: Run, spec: Spec, jobs: number, play: Play): Promise<Run> {
  const pairs = spec.actions.flatMap((action) =>
    partnersOf(action, spec)
      .filter((partner) => partner.faults.length > 0 && needsPreparation(partner, action, spec))
      .map((partner) => ({ action, partner })),
  );
  const others = await pooled(pairs, jobs, async ({ action, partner }) => {
    const isMet = ({ call }: Point) => call.startsWith(`${action.name}/`) && call.endsWith(pointOf('', partner));
    if (!partnersOf(action, spec, root).some(({ name }) => name === partner.name))
      return { run: { points: [], tables: {} }, isMet, warnings: [] };
    const run = await play({ schedule: [], root, action, beside: partner.name });
    if (run?.unjudged !== null) return undefined;
    const why =
      run.points.length === 0
        ? `beside it, a step or an action before ${action.name} is refused`
        : partner.isLate && !run.points.some(isMet) && 'beside it, no such webhook came about';
    return { run, isMet, warnings: why ? [`${partner.name} never met ${action.name}: ${why}`] : [] };
  });
  return {
    ...root,
    points: [
      ...root.points.filter((point) => !others.some(({ isMet }) => isMet(point))),
      ...others.flatMap(({ run, isMet }) => run.points.filter(isMet)),
    ],
    warnings: [...root.warnings, ...others.flatMap(({ warnings }) => warnings)],
    tables: Object.assign({}, root.tables, ...others.map(({ run }) => run.tables)),
  };
}

/** Several runs without a harm as one. */
function joined(runs: readonly Run[]): Run | undefined {
  const [first] = runs;
  return (
    first && {
      ...first,
      points: runs.flatMap(({ points }) => points),
      shapes: runs.map(shapeOf),
      deeds: Object.assign({}, ...runs.map(({ deeds }) => deeds)),
      polled: runs.flatMap(({ polled = [] }) => polled),
      pollingTransactions: pollingTransactionsOf(runs),
      jobs: runs.flatMap(({ jobs }) => jobs),
      hasBackground: runs.some(({ hasBackground }) => hasBackground),
      tables: Object.assign({}, ...runs.map(({ tables }) => tables)),
      commandMs: Object.assign({}, ...runs.map(({ commandMs }) => commandMs)),
      answers: runs.flatMap(({ answers }) => answers),
      warnings: runs.flatMap(({ warnings }) => warnings),
      names: { found: runs.flatMap(({ names }) => names.found), missed: runs.flatMap(({ names }) => names.missed) },
    }
  );
}
