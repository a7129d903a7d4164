/** The run without faults of a file with actions. Each action has a run of its own, so a schedule needs to play only one. */
import { pooled } from '../../search/pooled.ts';
import { type Point, shapeOf } from '../../search/tree.ts';
import type { Spec } from './file/spec.ts';
import type { Part } from './job.ts';
import { needsActions, partnersOf, pointOf } from './subjects/partners.ts';
import type { Run } from './subjects/run.ts';

type Play = (part: Part) => Promise<Run | undefined>;

/** Undefined if the search was ended first. */
export async function playRoot(spec: Spec, jobs: number, play: Play): Promise<Run | undefined> {
  const { actions } = spec;
  const runs = await pooled(actions, jobs, (action) => play({ schedule: [], root: undefined, action }));
  if (runs.length < actions.length) return undefined;
  const bad = runs.find(({ broken, unjudged }) => broken.length > 0 || unjudged !== null);
  const root = joined(bad === undefined ? runs : [bad, ...runs.slice(0, runs.indexOf(bad))]);
  return root === undefined || bad !== undefined ? root : withPartners(root, spec, jobs, play);
}

/** Learns at which calls a rival can meet an action once the rival's own earlier actions are done. */
async function withPartners(root: Run, spec: Spec, jobs: number, play: Play): Promise<Run> {
  const pairs = spec.actions.flatMap((action) =>
    partnersOf(action, spec)
      .filter((partner) => partner.faults.includes('rival') && needsActions(partner, action, spec))
      .map((partner) => ({ action, partner })),
  );
  const others = await pooled(pairs, jobs, async ({ action, partner }) => {
    const run = await play({ schedule: [], root, action, beside: partner.name });
    const isMet = ({ call, faults }: Point) =>
      faults.includes('rival') && call.startsWith(`${action.name}/`) && call.endsWith(pointOf('', partner));
    return run?.unjudged === null ? { run, isMet } : undefined;
  });
  return {
    ...root,
    points: [
      ...root.points.filter((point) => !others.some(({ isMet }) => isMet(point))),
      ...others.flatMap(({ run, isMet }) => run.points.filter(isMet)),
    ],
    tables: Object.assign({}, root.tables, ...others.map(({ run }) => run.tables)),
  };
}

/** Several runs as one. The verdict is that of the first. */
function joined(runs: readonly Run[]): Run | undefined {
  const [first] = runs;
  return (
    first && {
      ...first,
      points: runs.flatMap(({ points }) => points),
      shapes: runs.map(shapeOf),
      hasBackground: runs.some(({ hasBackground }) => hasBackground),
      tables: Object.assign({}, ...runs.map(({ tables }) => tables)),
      answers: runs.flatMap(({ answers }) => answers),
      warnings: runs.flatMap(({ warnings }) => warnings),
      names: { found: runs.flatMap(({ names }) => names.found), missed: runs.flatMap(({ names }) => names.missed) },
    }
  );
}
