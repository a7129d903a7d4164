/**
 * Derives `extras/production/conformance/coordinator/chart-paths.ts`. The statecharts run as a coordinator, and a breadth-first search
 * adds one fault at a time to each schedule that took them through a new transition.
 */

import { inProcessTarget } from '../../../../../conformance/harness/process/targets/in-process.ts';
import type { CoordinatorFaultName } from '../../../../../extras/production/conformance/coordinator/faults.ts';
import { type PathSchedule, runChartPath } from '../../../../../extras/production/conformance/coordinator/paths.ts';
import type { ChildSpec } from '../../../../../extras/production/conformance/coordinator/scenario.ts';
import { CoordinatorTrial } from '../../../../../extras/production/conformance/coordinator/trial.ts';
import { chartCoordinator } from './chart-coordinator.ts';

const SHAPES: readonly ChildSpec[][] = [
  [{}, {}],
  [{}, { refuses: 'EF-023' }],
  [{ cannotPost: true }, { cannotPost: true }],
  [{}, { cannotPost: true }],
  [{ keeps: 5 }, { cannotPost: true }, {}],
  [{}, { kind: 'last' }, { kind: 'optional' }],
  [{}, { kind: 'last', refuses: 'EF-040' }],
  [{}, { kind: 'optional', refuses: 'EF-040' }],
];

/** One fault for each event that the machines can hear. */
const FAULTS: readonly CoordinatorFaultName[] = [
  'request-lost',
  'reply-lost',
  'rival-abort',
  'rival-commit',
  'abort-unsaid',
  'revoked',
  'not-yet',
  'held',
  'kill-before',
  'kill',
];
/** A further fault strikes at one of so many calls after the last one. */
const REACH = 4;

/** Throws if the monitors blame the statecharts. */
export async function walk(path: PathSchedule) {
  const passed = { states: new Set<string>(), transitions: new Set<string>() };
  const target = inProcessTarget('builtin:statecharts', chartCoordinator(passed));
  const trial = new CoordinatorTrial({
    target,
    name: 'path',
    version: '',
    responseTimeoutMs: 30_000,
    dataDir: () => 'memory',
  });
  await trial.start();
  const { injector, ends } = await runChartPath(trial, path).finally(() => trial.end());
  if (trial.failures.length > 0) throw new Error(JSON.stringify([path, trial.failures]));
  return { injector, walked: { ...path, ends, states: [...passed.states], transitions: [...passed.transitions] } };
}

export async function chartPathsFile(): Promise<string> {
  const queue = SHAPES.map((children): PathSchedule => ({ children, faults: [] }));
  const transitions = new Set<string>();
  const kept = [];
  for (const path of queue) {
    const { injector, walked } = await walk(path);
    if (walked.transitions.every((each) => transitions.has(each))) continue;
    for (const each of walked.transitions) transitions.add(each);
    kept.push(walked);
    const last = injector.injectedAt.at(-1);
    for (const { id, faults } of injector.points.slice(...(last === undefined ? [] : [last + 1, last + 1 + REACH])))
      for (const fault of FAULTS.filter((each) => faults.includes(each)))
        queue.push({ ...path, faults: [...path.faults, { at: id, fault }] });
  }
  const states = [...new Set(kept.flatMap((each) => each.states))];
  const indexes = (all: readonly string[], some: readonly string[]) => some.map((each) => all.indexOf(each));
  const rows = kept.map((each) =>
    JSON.stringify({
      ...each,
      states: indexes(states, each.states),
      transitions: indexes([...transitions], each.transitions),
    }),
  );
  const listed = (name: string, type: string, items: readonly string[]) =>
    `// biome-ignore format: generated\nexport const ${name}: readonly ${type}[] = [\n${items.map((each) => `  ${each},\n`).join('')}];\n`;
  return [
    '/** Generated: `CHECKS=full npx vitest run extras/production/test/conformance/coordinator/paths.slow.test.ts --update`. */',
    "import type { ChartPath } from './scenario.ts';\n",
    '/** Of the machines, as far as the faults of the search lead them. */',
    listed(
      'CHART_STATES',
      'string',
      states.map((each) => `'${each}'`),
    ),
    listed(
      'CHART_TRANSITIONS',
      'string',
      [...transitions].map((each) => `'${each}'`),
    ),
    listed('CHART_PATHS', 'ChartPath', rows),
  ].join('\n');
}
