/** What an effects file says about how hard its runs try, for the gate. */
import { boundLimits, type Effort } from '../../../../properties/results/effort.ts';
import { msOf } from '../file/lengths.ts';
import type { Spec } from '../file/spec.ts';

export function effortOf({
  limits,
  without = [],
  effects,
  allOrNone = [],
  server,
  serve,
  actions,
  books,
  always,
  database,
  redis,
  clock,
  workers = 1,
}: Spec): Effort {
  const ofEffects = [...effects, ...actions].flatMap(({ name, without: own = [] }) =>
    own.map((fault) => `${name}: ${fault}`),
  );
  const repeated = effects.flatMap(({ name, atLeastOnce }) => (atLeastOnce === true ? [`doubles of ${name}`] : []));
  const ignored = [...(database?.ignore ?? []), ...(redis?.ignore ?? [])].map((text) => `statements with ${text}`);
  const isRunning = server?.url !== undefined;
  const holdMs = clock === undefined ? {} : { holdMs: Math.min(msOf(clock), limits.holdMs ?? Infinity) };
  const { atLeast, atMost } = boundLimits<Record<string, number>>(
    { ...limits, ...holdMs },
    { harder: ['outageTries', 'outageMs', 'slowMs', 'settleMs', 'holdMs'], laxer: ['runMs', 'calls'] },
  );
  return {
    atLeast: { ...atLeast, ...(clock && { 'clock in seconds': msOf(clock) / 1000 }) },
    atMost,
    with: [
      ...(clock === undefined ? [] : ['a clock']),
      ...allOrNone.map((name) => `${name} in allOrNone`),
      ...actions.map(({ name }) => `the action ${name}`),
      ...(database === undefined ? [] : ['faults at statements']),
      ...(redis === undefined ? [] : ['faults at commands to Redis']),
      ...(serve?.fresh === true ? ['a new process for each schedule'] : []),
      ...(workers > 1 ? ['a second worker'] : []),
      ...books.map(({ name }) => `the books of ${name}`),
      ...always.map(({ name }) => `the invariant ${name}`),
    ],
    without: [
      ...new Set([
        ...without,
        ...ofEffects,
        ...repeated,
        ...ignored,
        ...(isRunning ? ['kills of a server that is given by its URL'] : []),
      ]),
    ],
  };
}
