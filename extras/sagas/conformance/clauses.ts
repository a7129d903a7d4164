/**
 * Decides which clause an orchestrator has broken when a monitor reports a violated property. Several clauses stand behind one property: a second
 * effect (SAGA-DOUBLE), for example, breaks SAGA-15 under a new key and SAGA-51 under the same one. `childOf` gives the step that an observation is
 * about, and `step.committed` and `inverse.committed` are real effects at a service.
 *
 * SAGA-LEAK is an effect that outlives a saga which has not succeeded, SAGA-PHANTOM the reversal of an effect that never was, and JRN a broken rule of
 * the journal. `finality explain` states each property and clause.
 */
import { childOf, type Observation, type ObservationType } from '../../../model/observation.ts';
import type { ClauseId } from '../../../model/registry/index.ts';
import type { SagaPropertyName } from '../../../model/saga/property-names.ts';

/** `completing` is the observation that completes the violation, and `before` has the earlier ones of the same saga. */
type Broken = (completing: Observation, before: readonly Observation[]) => ClauseId;

const about = (before: readonly Observation[], step: string | undefined, type: ObservationType) =>
  before.filter((each) => each.type === type && childOf(each) === step);

const keysOf = (before: readonly Observation[], step: string | undefined): ReadonlySet<string> =>
  new Set(before.flatMap((each) => (each.type === 'step.called' && childOf(each) === step ? [each.key] : [])));

/** Says whether a step that builds on the inverted one still has its effect. */
function isBuiltOn(before: readonly Observation[], inverted: string | undefined): boolean {
  const listed = before.flatMap((each) => (each.type === 'saga.started' ? each.steps : []));
  return listed.some(
    ({ step, after = [] }) =>
      after.some((name) => name === inverted) &&
      about(before, step, 'step.committed').length > about(before, step, 'inverse.committed').length,
  );
}

const steps = (before: readonly Observation[]) => [
  ...new Set(before.flatMap((each) => (each.type === 'step.called' ? [childOf(each)] : []))),
];

const BROKEN: Readonly<Record<SagaPropertyName, Broken>> = {
  /** A step that takes effect after the end had an unknown outcome at the end. */
  'SAGA-LEAK': ({ type }) => (type === 'step.committed' ? 'SAGA-50' : 'SAGA-68'),
  'SAGA-SUCCESS': (_, before) => {
    const expired = steps(before).some(
      (step) =>
        about(before, step, 'inverse.committed').length > 0 && about(before, step, 'inverse.called').length === 0,
    );
    const isReplayed = steps(before).some(
      (step) =>
        about(before, step, 'step.committed').length === 0 &&
        before.some((each) => each.type === 'step.answered' && childOf(each) === step && each.outcome === 'ok'),
    );
    return expired ? 'SAGA-14' : isReplayed ? 'SAGA-31' : 'SAGA-82';
  },
  /** Under its first key, a step has a second effect only at a service that does not remember keys. */
  'SAGA-DOUBLE': (completing, before) =>
    completing.type === 'inverse.committed'
      ? 'SAGA-33'
      : keysOf(before, childOf(completing)).size > 1
        ? 'SAGA-15'
        : 'SAGA-51',
  'SAGA-PHANTOM': () => 'SAGA-16',
  'SAGA-UNKNOWN': ({ type }) =>
    type === 'journal.appended' ? 'SAGA-52' : type === 'saga.closed' ? 'SAGA-50' : 'SAGA-09',
  'SAGA-KEY': (completing, before) => {
    if (completing.type !== 'step.called') return 'SAGA-33';
    const keys = keysOf(before, childOf(completing));
    return keys.size === 1 && keys.has(completing.key) ? 'SAGA-51' : 'SAGA-15';
  },
  'SAGA-ORDER': (completing, before) => (isBuiltOn(before, childOf(completing)) ? 'SAGA-41' : 'SAGA-43'),
  'SAGA-PROOF': () => 'SAGA-67',
  'SAGA-INVARIANT': () => 'SAGA-06',
  'SAGA-VERSION': () => 'SAGA-79',
  'SAGA-STATE': () => 'SAGA-32',
  'SAGA-PERMIT': () => 'SAGA-63',
  'SAGA-MANUAL': () => 'SAGA-61',
  'SAGA-DUTIES': () => 'SAGA-64',
  'SAGA-CONTAINED': () => 'CEF-CMP-06',
  'SAGA-DISCHARGED': () => 'GATE-30',
  'SAGA-CLOSE': (_, before) => (before.some(({ type }) => type === 'restarted') ? 'SAGA-26' : 'SAGA-56'),
  JRN: ({ type }) => (type === 'journal.lost' ? 'SAGA-25' : 'SAGA-22'),
};

export const clauseBroken = (property: string, trace: readonly Observation[], seq: number): ClauseId => {
  const completing = trace[seq];
  const broken = BROKEN[property as SagaPropertyName];
  if (completing === undefined || broken === undefined) throw new RangeError(`no clause for ${property}`);
  return broken(
    completing,
    trace.slice(0, seq).filter(({ composite }) => composite === completing.composite),
  );
};
