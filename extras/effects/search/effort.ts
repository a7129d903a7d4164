/**
 * The *effort* of an effects file: the settings that decide how hard its test is. The gate compares it with its policy, so that
 * nobody can make a run pass by weakening the file, as by a shorter outage, one invariant less, or one more fault left out.
 */

import { msOf } from '../../../conformance/harness/effects-file/lengths.ts';
import { databasesOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type Effort, effortOfLimits } from '../../../properties/results/effort.ts';
import { hasRedis } from '../file/queries.ts';

export const effortOf = (spec: Spec): Effort => ({
  ...boundsOf(spec),
  with: switchedOn(spec),
  without: [...new Set(leftOut(spec))],
});

/**
 * Raising a `harder` limit makes the test stricter, and raising a `laxer` one lets more programs pass. `effortOfLimits` sorts them into `atLeast` and `atMost`.
 */
function boundsOf(spec: Spec): Pick<Effort, 'atLeast' | 'atMost'> {
  const { limits, clock } = spec;
  const holdMs = clock === undefined ? {} : { holdMs: Math.min(msOf(clock), limits.holdMs ?? Infinity) };
  const { atLeast, atMost } = effortOfLimits<Record<string, number>>(
    { ...limits, ...holdMs },
    { harder: ['outageTries', 'outageMs', 'slowMs', 'settleMs', 'holdMs'], laxer: ['runMs', 'calls'] },
  );
  return { atLeast: { ...atLeast, ...(clock && { 'clock in seconds': msOf(clock) / 1000 }) }, atMost };
}

export const CLOCK_EFFORT_LABEL = 'a clock';

/** Lists the checks and faults that the file asks for. The gate compares these strings with a policy, so they must not be reworded. */
function switchedOn(spec: Spec): string[] {
  const { clock, allOrNone = [], actions, server, books, always } = spec;
  return [
    ...(clock === undefined ? [] : [CLOCK_EFFORT_LABEL]),
    ...allOrNone.map((name) => `${name} in allOrNone`),
    ...actions.map(({ name }) => `the action ${name}`),
    ...(databasesOf(spec).length > 0 ? ['faults at statements'] : []),
    ...(hasRedis(spec) ? ['faults at commands to Redis'] : []),
    ...(server?.fresh === true ? ['a new process for each schedule'] : []),
    ...(hasSecondWorker(spec) ? ['a second worker'] : []),
    ...partsOfSystem(spec),
    ...books.map(({ name }) => `the books of ${name}`),
    ...always.map(({ name }) => `the invariant ${name}`),
  ];
}

const hasSecondWorker = ({ ownServices }: Spec): boolean =>
  ownServices.some(({ kind, replicas }) => kind === 'worker' && replicas > 1);

const partsOfSystem = ({ ownServices, installed }: Spec): readonly string[] => [
  ...ownServices.flatMap(({ name, hasFaults }) => (hasFaults ? `faults of the service ${name}` : [])),
  ...ownServices.flatMap(({ name, replicas }) => (replicas > 1 ? `replicas of ${name}` : [])),
  ...installed.flatMap(({ name, has }) => (has?.includes('restart') ? `restarts of ${name}` : [])),
];

/** Lists the checks and faults that the file switches off. The gate compares these strings too. */
function leftOut({ without = [], effects, books, actions, installed, server, exemptPorts }: Spec): string[] {
  const faultsOfOneEffect = [...effects, ...actions].flatMap(({ name, without: faults = [] }) =>
    faults.map((fault) => `${name}: ${fault}`),
  );
  const allowedDoubles = [...effects, ...books]
    .filter(({ atLeastOnce }) => atLeastOnce)
    .map(({ name }) => `doubles of ${name}`);
  const ignored = installed.flatMap(({ ignore = [] }) => ignore).map((text) => `statements with ${text}`);
  const kills = server?.url === undefined ? [] : ['kills of a server that is given by its URL'];
  const ports = exemptPorts.map((port) => `faults at port ${port}`);
  return [...without, ...faultsOfOneEffect, ...allowedDoubles, ...ignored, ...kills, ...ports];
}
