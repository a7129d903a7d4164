/**
 * Defines a step of a generated schedule, in the form that saved schedules store. run-generated.ts runs the steps, and skips one whose task was never ordered.
 * `task` and `agent` are numbers that identify a task and a mock agent. `distrust` withdraws the trusted card keys at the next restart.
 */
import * as z from 'zod';
import { conductSchema } from './conduct.ts';

const task = z.int().min(1).max(64);
export const stepSchema = z.union([
  z.strictObject({
    do: z.literal('begin'),
    task,
    agent: z.int().min(0).max(64),
    conduct: conductSchema,
    order: z
      .strictObject({
        taskClass: z.string().min(1).max(64),
        hasSharedCoordinator: z.boolean(),
        budget: z.number().positive(),
        /** This text is appended to the ids of the delegation and the task. `isLong` pads those ids to about their greatest length. */
        suffix: z.string().max(64),
        isLong: z.boolean(),
        /** The order has the same text as other orders with this flag. */
        isTwin: z.boolean(),
      })
      .partial(),
  }),
  z.strictObject({ do: z.enum(['cancel', 'cancel during a look', 'write off']), task }),
  z.strictObject({ do: z.literal('agent'), task, conduct: conductSchema }),
  z.strictObject({ do: z.literal('wait'), ms: z.int().min(0).max(1e11), times: z.int().min(1).max(200) }),
  z.strictObject({ do: z.enum(['kill', 'distrust', 'distrust for a while']) }),
]);
export type GeneratedDelegatorStep = z.infer<typeof stepSchema>;
export type DelegationOrder = Extract<GeneratedDelegatorStep, { do: 'begin' }>['order'];

const LONGEST_ID = 128;

/** Builds the id of a delegation or a task from a prefix and a number. */
export const idOf = (head: string, last: number, { suffix = '', isLong }: DelegationOrder): string =>
  `${head}-`.padEnd(isLong ? LONGEST_ID - 2 : 0, 'x') + last + suffix;
