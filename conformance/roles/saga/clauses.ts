/** Which clause an orchestrator has broken when a property of sagas is violated: several clauses stand behind each. */
import { childOf, type Observation, type ObservationType } from '../../../model/observation.ts';
import type { ClauseId } from '../../../model/registry/index.ts';
import type { SagaPropertyName } from '../../../model/saga/property-names.ts';

/** `before`: what led to the observation that completes the violation. */
type Broken = (completing: Observation, before: readonly Observation[]) => ClauseId;

const about = (before: readonly Observation[], step: string | undefined, type: ObservationType) =>
  before.filter((each) => each.type === type && childOf(each) === step);

const keysOf = (before: readonly Observation[], step: string | undefined): ReadonlySet<string> =>
  new Set(before.flatMap((each) => (each.type === 'step.called' && childOf(each) === step ? [each.key] : [])));

/** Whether an effect stands that builds on the step. */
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
  /** What took effect after the end was unknown at the end. */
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
  /** Repeated under its first key, a step has a second effect only where keys are not remembered. */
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

const FIND_OUT = 'after no answer, a 5xx other than 503, a key in use or a restart, GET the step before you decide';
const CONFIRM = 'keep every step that may have an effect on disk, undo it, and GET it until it says reversed';

/** The usual fix for a clause that a generated schedule has found broken. */
export const FIXES: Readonly<Record<string, string>> = {
  'SAGA-09': FIND_OUT,
  'SAGA-50': FIND_OUT,
  'SAGA-52': FIND_OUT,
  'SAGA-51': 'repeat a POST only while its service remembers the key; otherwise GET the step, or ask a person',
  'SAGA-15': 'make the key of a step from the whole id of the saga and the name of the step, and use no other',
  'SAGA-31': 'make the key of a step from the whole id of the saga and the name of the step, and use no other',
  'SAGA-33': 'give an inverse one key of its own, and repeat it only while its service remembers that key',
  'SAGA-34': 'keep the id of each effect on disk, as the text that it is, and send it with every try of the inverse',
  'SAGA-35': 'look at "compensation.deadline_ms" before every try, counted from the first POST of the step',
  'SAGA-41': 'undo a step only when all that build on it, also through others, are settled and read as reversed',
  'SAGA-53': 'count the tries of each step and of each inverse apart, and keep to "backoff_ms" and Retry-After',
  'SAGA-26': 'keep all that recovery needs on disk, read all of it back, and go on with every open saga',
  'SAGA-57': 'name every step in "open" whose effect stands, or whose state you have not read',
  'SAGA-67': CONFIRM,
  'SAGA-68': CONFIRM,
  'SAGA-71': 'keep the deadline on disk, and let no pause last beyond it',
  'CONTRACT-START': 'keep the id and the end of every saga; a start under a known id changes nothing',
};
