/** The steps of a schedule: what is done to a sink, as data. */
import * as z from 'zod';

const child = z.int().min(0).max(999);
const times = z.int().min(1).max(3);
const decision = z.enum(['COMMIT', 'ABORT']);
const method = z.enum(['log.read', 'log.cas', 'world.reserve', 'world.release', 'world.post']);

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

export function sentenceOf(step: Step): string {
  const name = (child: number) => `child ${child + 1}`;
  switch (step.do) {
    case 'prepare':
      return `stage and prepare ${name(step.child)}`;
    case 'tell':
      return `tell ${name(step.child)} to ${step.value === 'COMMIT' ? 'commit' : 'abort'}`;
    case 'decide':
      return `${step.early === true ? 'another party' : 'the coordinator'} writes ${step.value} for the composite of ${name(step.child)}`;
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
