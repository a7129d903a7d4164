/**
 * Runs as sagas, for the monitors of `properties/saga`. The verdict comes from what is left in the world at the end. The
 * whole history gives only warnings, because a program may repair on its way what it did wrong.
 */
import { REFERENCE_SWITCHES } from '../../../../model/composite/switches.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import { judgementFor, type PropertyId } from '../../../../properties/property.ts';
import { property } from '../../../../properties/registry.ts';
import { Recorder } from '../../../runner/recorder.ts';
import { type Effect, isFirst, isInverse, isRead } from '../file/spec.ts';
import { type CallEvent, type Change, changesIn, type Event, type State } from './events.ts';

const MONITORED = ['SAGA-DOUBLE', 'SAGA-PHANTOM', 'SAGA-SUCCESS', 'SAGA-LEAK'] as const;
export type MonitoredRule = (typeof MONITORED)[number];

/** What must be true of an effect. `settled`: no hold is left; `uncommitted`: it is held or gone; `open`: nothing was claimed. */
export type Claim = State | 'settled' | 'uncommitted' | 'open';

/** One effect of one order. */
export interface Tally {
  readonly effect: string;
  readonly changes: readonly Change[];
  readonly claim: Claim;
}

export interface Counts {
  readonly held: number;
  readonly stands: number;
  /** Undos of something that was undone already. */
  readonly undoneAgain: number;
  /** Undos of something that never was. */
  readonly phantoms: number;
}

export function countsOf(changes: readonly Change[]): Counts {
  const states = new Map<string, State>();
  let [undoneAgain, phantoms] = [0, 0];
  for (const { id, to } of changes) {
    if (to === 'gone' && states.get(id) === 'gone') undoneAgain++;
    if (to === 'gone' && !states.has(id)) phantoms++;
    states.set(id, to);
  }
  const count = (state: State) => [...states.values()].filter((each) => each === state).length;
  return { held: count('held'), stands: count('stands'), undoneAgain, phantoms };
}

/** Of an effect that may happen more than once, only the copy that has got furthest counts. */
export function counted({ atLeastOnce }: Pick<Effect, 'atLeastOnce'>, changes: readonly Change[]): readonly Change[] {
  if (atLeastOnce !== true) return changes;
  const states = [...new Map(changes.map(({ id, to }) => [id, to]))];
  const [kept] = states.find(([, to]) => to === 'stands') ?? states.find(([, to]) => to === 'held') ?? states[0] ?? [];
  return changes.filter(({ id }) => id === kept);
}

const JUDGEMENT = { ...judgementFor(REFERENCE_SWITCHES, 'harness'), isComplete: true };

/** An observation, and the step that it is about. */
type Line = readonly [body: ObservationBody, step?: string];

function violatedBy(
  ids: readonly PropertyId[],
  steps: readonly string[],
  lines: readonly Line[],
): readonly PropertyId[] {
  const recorder = new Recorder(ids.map(property), JUDGEMENT);
  const started: Line = [{ type: 'saga.started', steps: steps.map((step) => ({ step })) }];
  for (const [body, step] of [started, ...lines, [{ type: 'saga.ended', quiet: true }] satisfies Line]) {
    const role = /\.(committed|answered|resolved)$/.test(body.type) ? 'child' : 'coordinator';
    recorder.say(0, role, { compositeId: 'run', ...(step === undefined ? {} : { childId: step }) }, body);
  }
  return recorder.violations.map((violation) => violation.property);
}

/** The rules that the world breaks, the worst first. A hold is a step that has taken effect in part. */
export function brokenRules({ effect, changes, claim }: Tally): readonly MonitoredRule[] {
  const { held, stands, undoneAgain, phantoms } = countsOf(changes);
  const times = (count: number, body: ObservationBody) => Array.from({ length: count }, (): Line => [body, effect]);
  const committed = { type: 'step.committed' } as const;
  const reversed = { type: 'inverse.committed' } as const;
  const isSuccess = claim === 'stands' || claim === 'held' || (claim === 'settled' && stands > 0);
  const closed: Line[] =
    claim === 'open' || (claim === 'uncommitted' && stands === 0)
      ? []
      : [[{ type: 'saga.closed', state: isSuccess ? 'success' : 'compensated' }]];
  const sagas = [
    [...times(held, { ...committed, isPart: claim !== 'held' }), ...times(stands, committed), ...closed],
    undoneAgain === 0 ? [] : [...times(1, committed), ...times(2, reversed)],
    times(phantoms, reversed),
  ];
  const violated = sagas.flatMap((lines) => (lines.length === 0 ? [] : violatedBy(MONITORED, [effect], lines)));
  return MONITORED.filter((rule) => violated.includes(rule));
}

const WARNINGS = {
  'SAGA-DOUBLE': 'took effect a second time, although only one is left in the end',
  'SAGA-KEY': 'was repeated without the key of its first try',
  'SAGA-UNKNOWN': 'was undone or reported while the outcome of a call was unknown',
} as const;

/** Where a run that did no harm was right by luck. `events`: those of one effect and one order. */
export function luckyIn(effect: string, events: readonly Event[], claim: Claim, hasKeys: boolean): readonly string[] {
  const commit = `${effect}.commit`;
  const begun = new Set<string>();
  const lines = events.flatMap((event, index): readonly Line[] => {
    const fresh = changesIn(event).filter(({ id, to }) => to !== 'gone' && !begun.has(id) && begun.add(id));
    const effects = fresh.map((): Line => [{ type: 'step.committed' }, effect]);
    if (event.type !== 'call') return effects;
    const { verb, heard } = event;
    const key = event.key ?? (hasKeys && isFirst(verb) ? `none-${index}` : `${verb}`);
    /** An undo that succeeds settles a commit whose outcome was unknown, and a read settles both. */
    const resolved = (step: string): Line[] =>
      heard === 'ok' ? [[{ type: 'step.resolved', status: 'committed' }, step]] : [];
    if (isRead(verb)) return [...resolved(effect), ...resolved(commit)];
    if (isInverse(verb)) return [[{ type: 'inverse.called', key: `undo-${verb}` }, effect], ...resolved(commit)];
    const step = verb === 'commit' ? commit : effect;
    return [[{ type: 'step.called', key }, step], ...effects, ...answerLines(event, step)];
  });
  const closed: Line[] =
    claim === 'open' ? [] : [[{ type: 'saga.closed', state: claim === 'gone' ? 'compensated' : 'success' }]];
  const ids = Object.keys(WARNINGS) as (keyof typeof WARNINGS)[];
  const violated = violatedBy(ids, [effect, commit], [...lines, ...closed]);
  const hasOneRoute =
    new Set(events.flatMap((event) => (event.type === 'call' && isFirst(event.verb) ? [event.label] : []))).size < 2;
  return ids
    .filter((id) => violated.includes(id) && (id !== 'SAGA-KEY' || hasOneRoute))
    .map((id) => `${effect} ${WARNINGS[id]} (${id})`);
}

/** "Not now" says nothing about earlier tries. A reply that is cut has told its status. */
function answerLines({ heard, fault, failure }: CallEvent, step: string): readonly Line[] {
  if (fault === 'reply-cut' && failure === undefined) return [[{ type: 'step.answered', outcome: 'ok' }, step]];
  if (heard === 'busy') return [];
  return [
    [
      heard === 'unknown'
        ? { type: 'step.timed.out' }
        : { type: 'step.answered', outcome: heard === 'ok' ? 'ok' : 'failed' },
      step,
    ],
  ];
}
