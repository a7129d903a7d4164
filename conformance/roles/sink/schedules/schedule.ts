/** The steps of a random schedule: what is done to a sink, as data. */
import * as z from 'zod';
import type { Choices } from '../../../../sims/run/choices.ts';

const child = z.int().min(0).max(2);
const times = z.int().min(1).max(3);
const decision = z.enum(['COMMIT', 'ABORT']);
const method = z.enum(['log.read', 'log.cas', 'world.reserve', 'world.release', 'world.post']);

/** Children 0 and 1 are of one composite, child 2 of another. */
export const stepSchema = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('prepare'), child }),
  z.strictObject({ do: z.literal('tell'), child, value: decision }),
  /** `early`: a coordinator that does not wait for the promises. */
  z.strictObject({ do: z.literal('decide'), child, value: decision, early: z.literal(true).optional() }),
  /** A decision is written just before its next CAS arrives, so the log refuses the CAS. */
  z.strictObject({
    do: z.literal('decide at its CAS'),
    child,
    value: decision,
    answer: z.enum(['with the value', 'without the value']),
  }),
  z.strictObject({ do: z.literal('advance'), ms: z.int().min(0).max(100_000) }),
  z.strictObject({ do: z.literal('crash') }),
  z.strictObject({ do: z.literal('crash at'), method, at: z.enum(['call', 'effect', 'reply']) }),
  /** The next calls of this method end otherwise than they should. */
  z.strictObject({
    do: z.literal('trouble'),
    method,
    times,
    behaviour: z.enum([
      'unreachable',
      'request lost',
      'reply lost',
      'refused without value',
      'refused',
      'refused for good',
    ]),
  }),
  z.strictObject({ do: z.literal('log away') }),
  z.strictObject({ do: z.literal('log back') }),
]);
export type Step = z.infer<typeof stepSchema>;

export const TTL_MS = 10_000;
const STEPS = 14;

/** Sites of the tape: one per kind of choice, as everywhere. */
const [STEP, CHILD, VALUE, TIME, METHOD, BEHAVIOUR] = [0, 1, 2, 3, 4, 5] as const;

export function drawSchedule(choices: Choices): readonly Step[] {
  return Array.from({ length: STEPS }, (_, index) => drawStep(choices, index));
}

const TIMES_MS = [100, 1_000, 2_500, 9_900, TTL_MS, 25_000] as const;
const METHODS = ['log.read', 'log.cas', 'world.post', 'world.release', 'world.reserve'] as const;
const BEHAVIOURS = {
  'log.read': ['unreachable', 'request lost', 'reply lost'],
  'log.cas': ['reply lost', 'request lost', 'refused without value', 'unreachable'],
  'world.post': ['reply lost', 'refused', 'request lost'],
  'world.release': ['reply lost', 'request lost'],
  'world.reserve': ['refused', 'request lost', 'reply lost'],
} as const;

/** Early steps prepare more often than not: without a promise nothing is at stake. */
function drawStep(choices: Choices, index: number): Step {
  const which = choices.pick(STEP, index < 3 ? 4 : 16);
  const one = choices.pick(CHILD, 3);
  const value = choices.pick(VALUE, 2) === 0 ? 'COMMIT' : 'ABORT';
  switch (which) {
    case 0:
    case 1:
      return { do: 'prepare', child: one };
    case 2:
      return { do: 'prepare', child: index % 3 };
    case 3:
    case 4:
      return { do: 'tell', child: one, value };
    case 5:
    case 6:
      return { do: 'decide', child: one, value };
    case 7:
    case 8:
    case 9:
      return { do: 'advance', ms: TIMES_MS[choices.pick(TIME, TIMES_MS.length)] as number };
    case 10:
      return { do: 'crash' };
    case 11:
      return {
        do: 'crash at',
        method: METHODS[choices.pick(METHOD, METHODS.length)] ?? 'log.read',
        at: (['reply', 'effect', 'call'] as const)[choices.pick(BEHAVIOUR, 3)] ?? 'reply',
      };
    case 12:
      return { do: 'log away' };
    case 13:
      return { do: 'log back' };
    default: {
      const troubled = METHODS[choices.pick(METHOD, METHODS.length)] ?? 'log.read';
      const list = BEHAVIOURS[troubled];
      return {
        do: 'trouble',
        method: troubled,
        times: 1,
        behaviour: list[choices.pick(BEHAVIOUR, list.length)] ?? 'request lost',
      };
    }
  }
}

export function sentenceOf(step: Step): string {
  const name = (child: number) => (child === 2 ? 'the child of the other composite' : `child ${child + 1}`);
  switch (step.do) {
    case 'prepare':
      return `stage and prepare ${name(step.child)}`;
    case 'tell':
      return `tell ${name(step.child)} to ${step.value === 'COMMIT' ? 'commit' : 'abort'}`;
    case 'decide':
      return `${step.early === true ? 'another party' : 'the coordinator'} writes ${step.value} for ${step.child === 2 ? 'the other composite' : 'the composite'}`;
    case 'decide at its CAS':
      return `${step.value} is written before the next log.cas of ${name(step.child)}, which is refused ${step.answer}`;
    case 'advance':
      return `${step.ms} ms pass`;
    case 'crash':
      return 'SIGKILL, and start again';
    case 'crash at':
      return `SIGKILL ${{ call: 'when it makes', effect: 'after the effect of', reply: 'on receipt of the reply to' }[step.at]} its next ${step.method}`;
    case 'trouble':
      return `the next ${step.method}: ${step.behaviour}`;
    case 'log away':
      return 'the log cannot be reached any more';
    case 'log back':
      return 'the log is back';
  }
}

/** The same step as an arrow between the parties of a sink's test. */
export function arrowOf(step: Step): { readonly from: string; readonly to: string | null } {
  switch (step.do) {
    case 'prepare':
    case 'tell':
      return { from: 'coordinator', to: 'sink' };
    case 'decide':
    case 'decide at its CAS':
      return { from: step.do === 'decide' && step.early !== true ? 'coordinator' : 'another party', to: 'log' };
    case 'crash':
    case 'crash at':
      return { from: 'harness', to: 'sink' };
    case 'trouble':
      return { from: 'sink', to: step.method.startsWith('log') ? 'log' : 'world' };
    case 'advance':
    case 'log away':
    case 'log back':
      return { from: 'harness', to: null };
  }
}
