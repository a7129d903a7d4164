/**
 * Defines the steps of a schedule, a test of a sink as plain data, and how a report shows each step. `schedule-runner.ts` runs them. An example is
 * `[{ do: 'prepare', child: 0 }, { do: 'log away' }, { do: 'advance', ms: 10000 }]`. Saved failures contain steps, so their names and fields must not
 * change. The methods `world.*` are those of the mock provider.
 */
import * as z from 'zod';

const child = z.int().min(0).max(999);
const times = z.int().min(1).max(3);
const decision = z.enum(['COMMIT', 'ABORT']);
const method = z.enum(['log.read', 'log.cas', 'world.reserve', 'world.release', 'world.post']);

export const stepSchema = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('prepare'), child }),
  /** Sends the child a commit or an abort, whatever the log holds. */
  z.strictObject({ do: z.literal('tell'), child, value: decision }),
  /** The coordinator writes a decision to the log. With `early`, it writes COMMIT even if not all children have promised. */
  z.strictObject({ do: z.literal('decide'), child, value: decision, early: z.literal(true).optional() }),
  /** A decision is written just before the sink's next CAS arrives. The log refuses the CAS, with or without saying what it holds. */
  z.strictObject({
    do: z.literal('decide at its CAS'),
    child,
    value: decision,
    answer: z.enum(['with the value', 'without the value']),
  }),
  z.strictObject({ do: z.literal('advance'), ms: z.int().min(0).max(100_000) }),
  z.strictObject({ do: z.literal('crash') }),
  /** Kills the sink at its next call of `method`: when the call arrives, after its effect, or when the reply arrives. */
  z.strictObject({ do: z.literal('crash at'), method, at: z.enum(['call', 'effect', 'reply']) }),
  /** The next `times` calls of `method` fail. `refused` is temporary, and `refused for good` is permanent. */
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
export type SinkScheduleStep = z.infer<typeof stepSchema>;

/** The TTL of the children of a schedule. */
export const TTL_MS = 10_000;

/** Describes a step for a report. Steps count children from 0, and reports from 1. */
export function sentenceOf(step: SinkScheduleStep): string {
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

/** Returns the arrow by which a sequence diagram shows the step. `to` is null if the step has no receiver. */
export function arrowOf(step: SinkScheduleStep): { readonly from: string; readonly to: string | null } {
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
