/**
 * Defines a *scenario*, one generated test of a sink as plain data: its composites, and the steps that the coordinator, the provider and the operator
 * take. `draw.ts` draws scenarios, and `scenario-runner.ts` runs them. This file has their schema, their shrinker, and the sentence for each step
 * (`stepText`). Saved failures contain scenarios, so no name or field may change.
 */
import * as z from 'zod';
import { WRONG_HANDLES } from '../cases/wrong-handles.ts';
import { type SinkScheduleStep, sentenceOf, stepSchema } from '../schedules/schedule.ts';

const child = z.int().min(0).max(999);
const decision = z.enum(['COMMIT', 'ABORT']);
/** A request of the coordinator. `tell` is a commit or an abort. */
const message = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('prepare'), child }),
  z.strictObject({ do: z.literal('tell'), child, value: decision }),
]);
export type CoordinatorRequest = z.infer<typeof message>;

/** The calls that a sink makes: to the log, and to the provider (`world.*`). */
export const OUTGOING_METHODS = [
  'log.read',
  'log.cas',
  'world.reserve',
  'world.release',
  'world.post',
  'world.lookup',
] as const;
/** The types of the provider's webhooks. */
export const WEBHOOK_EVENT_TYPES = ['effect.accepted', 'effect.refused', 'reservation.expired'] as const;
/** The longest time by which the clock of a running sink is advanced at once. The sink may retry in every second of that time. */
export const MAX_ADVANCE_MS = 100_000;

/** The steps that scenarios have beside those of `../schedules/schedule.ts`. */
const extraStepSchema = z.discriminatedUnion('do', [
  /** The next three steps are skipped once the child's own handle has been presented. */
  z.strictObject({ do: z.literal('wrong handle'), child, wrong: z.enum(WRONG_HANDLES.map(({ id }) => id)) }),
  z.strictObject({ do: z.literal('refused handle'), child }),
  z.strictObject({ do: z.literal('foreign handle'), child, to: child }),
  /** The next two steps are skipped unless the child has promised. */
  z.strictObject({ do: z.literal('second handle'), child }),
  z.strictObject({ do: z.literal('stage another act'), child }),
  z.strictObject({ do: z.literal('revoke'), child }),
  /** Sends the child's first prepare, and does `what` while the sink waits for its reservation. */
  z.strictObject({ do: z.literal('prepare and meanwhile'), child, what: z.enum(['revoke', 'stage another act']) }),
  /** The log holds the decision for another digest of the composite, and the message names that digest. */
  z.strictObject({ do: z.literal('tell of another list'), child, value: decision }),
  z.strictObject({ do: z.literal('ask for its effects') }),
  z.strictObject({ do: z.literal('event'), child, type: z.enum(WEBHOOK_EVENT_TYPES) }),
  z.strictObject({ do: z.literal('store down'), during: message }),
  z.strictObject({ do: z.literal('to its timer'), child, beforeMs: z.int().min(0).max(1_000) }),
  z.strictObject({ do: z.literal('stop'), how: z.enum(['kill', 'shutdown']), forMs: z.int().min(0).max(1e11) }),
  z.strictObject({
    do: z.literal('outage'),
    of: z.array(z.enum(OUTGOING_METHODS)).min(1).max(OUTGOING_METHODS.length),
    how: z.enum(['unreachable', 'request lost', 'reply lost']),
  }),
  z.strictObject({ do: z.literal('outage ends') }),
  /** The sink's first call of the method `at` for the composite of `first`, or its reply, is held back while the `others` are run. */
  z.strictObject({
    do: z.literal('overlap'),
    first: message,
    at: z.enum(OUTGOING_METHODS),
    others: z.array(z.union([message, z.strictObject({ do: z.literal('decide'), child, value: decision })])).max(8),
  }),
  /** The next two steps end all faults but one, until the pending posts are done: the log is unreachable, or one composite's posts are refused. */
  z.strictObject({ do: z.literal('post without the log') }),
  z.strictObject({ do: z.literal('post beside'), child }),
  /** All faults stop until the sink has no work left. This step also follows the last step of every scenario. */
  z.strictObject({ do: z.literal('settle') }),
]);
export type ScenarioStep = SinkScheduleStep | z.infer<typeof extraStepSchema>;

const compositeSchema = z.strictObject({
  /** The numbers by which steps name the composite's children. The first number also names the composite. */
  children: z.array(child).min(1).max(8),
  ttlMs: z.int().min(1).max(1e11).optional(),
  /** The end of the composite's id. Two composites with the same value have one id, and two digests. */
  called: z.string().max(32).optional(),
  childIds: z.array(z.string().min(1).max(128)).max(8).optional(),
  /** The composite's id is padded to 128 characters. */
  isLong: z.literal(true).optional(),
  /** The ids of the handles differ only in the case of their last letters, at a length of 128 characters, or only in punctuation. */
  handleIds: z.enum(['long', 'punctuated']).optional(),
  /** A number selects the JSON edge case in the acts, and `equal` gives all such composites the same act. By default, acts are plain payments. */
  acts: z.union([z.int().min(0), z.literal('equal')]).optional(),
});
export type Composite = z.infer<typeof compositeSchema>;

export interface SinkScenario {
  readonly composites: readonly Composite[];
  readonly steps: readonly ScenarioStep[];
}

export const scenarioSchema: z.ZodType<SinkScenario> = z.strictObject({
  composites: z.array(compositeSchema).max(300),
  steps: z.array(z.discriminatedUnion('do', [...stepSchema.options, ...extraStepSchema.options])).max(2_000),
});

export function childrenIn(step: ScenarioStep): readonly number[] {
  if (step.do === 'overlap') return [step.first, ...step.others].map((each) => each.child);
  if (step.do === 'foreign handle') return [step.child, step.to];
  if (step.do === 'store down') return [step.during.child];
  return 'child' in step ? [step.child] : [];
}

/** Returns the list without each slice of it: without a half first, then without a quarter, and at last without a single item. */
function withoutSlices<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  const rests: Item[][] = [];
  for (let size = items.length >> 1 || items.length; size >= 1; size >>= 1)
    for (let from = 0; from < items.length; from += size) rests.push(items.toSpliced(from, size));
  return rests;
}

/** The shrinker. Returns the scenario with fewer composites, with fewer steps, or with one composite simplified. */
export function smallerScenarios({ composites, steps }: SinkScenario): readonly SinkScenario[] {
  const withComposites = (kept: readonly Composite[]): SinkScenario => {
    const known = new Set(kept.flatMap(({ children }) => children));
    return { composites: kept, steps: steps.filter((step) => childrenIn(step).every((each) => known.has(each))) };
  };
  const simpler = composites.flatMap((composite, index) => {
    const { children, ttlMs, acts, ...names } = composite;
    return [
      { children },
      { children, ...names },
      { children, ...(ttlMs && { ttlMs }), ...(acts !== undefined && { acts }) },
      { ...composite, children: children.slice(0, Math.max(1, children.length - 1)) },
    ].flatMap((each) =>
      JSON.stringify(each).length < JSON.stringify(composite).length ? [composites.with(index, each)] : [],
    );
  });
  return [
    ...withoutSlices(composites)
      .filter(({ length }) => length > 0)
      .map(withComposites),
    ...withoutSlices(steps).map((fewer) => ({ composites, steps: fewer })),
    ...simpler.map(withComposites),
  ];
}

export function stepText(step: ScenarioStep): string {
  const name = 'child' in step ? `child ${step.child + 1}` : '';
  switch (step.do) {
    case 'wrong handle':
      return `for ${name} ${WRONG_HANDLES.find(({ id }) => id === step.wrong)?.title}`;
    case 'refused handle':
      return `present another handle for ${name}, for which the provider refuses to reserve`;
    case 'foreign handle':
      return `tell child ${step.to + 1} COMMIT with the handle of ${name}, and with a forged copy of it`;
    case 'second handle':
      return `present a second handle for ${name}`;
    case 'stage another act':
      return `stage another act for ${name}`;
    case 'revoke':
      return `revoke the handle of ${name}`;
    case 'prepare and meanwhile':
      return `prepare ${name}, and during its world.reserve: ${stepText({ do: step.what, child: step.child })}`;
    case 'tell of another list':
      return `tell ${name} the ${step.value} of another list of children`;
    case 'ask for its effects':
      return 'ask for its effects and reservations';
    case 'event':
      return `the provider reports ${step.type} for ${name}`;
    case 'store down':
      return `with the consume store down, ${stepText(step.during)}`;
    case 'to its timer':
      return `time passes until ${step.beforeMs} ms before the timer of ${name}`;
    case 'stop':
      return `${step.how === 'kill' ? 'SIGKILL' : 'shutdown'}, and a start ${step.forMs} ms later`;
    case 'outage':
      return `from now on ${step.of.join(', ')}: ${step.how}`;
    case 'outage ends':
      return 'the outage ends';
    case 'overlap':
      return `${stepText(step.first)}, and during its ${step.at}: ${step.others.map(stepText).join(', ')}`;
    case 'post without the log':
      return 'only the log stays away, and time passes';
    case 'post beside':
      return `only the posts of ${name} are refused, and time passes`;
    case 'settle':
      return 'all faults end, and time passes';
    default:
      return sentenceOf(step);
  }
}
