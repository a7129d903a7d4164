/**
 * The schema and the reader of the document that describes a delegated task, which `finality sim` and `finality verify`
 * take. It keeps the field names of the source's own record (`task_id`, `task_class`, `remote_org`,
 * `has_shared_coordinator`).
 */
import * as z from 'zod';
import { readDocument, readerFromSchema } from '../files/document.ts';
import { LIMITS, type Parsed } from '../input.ts';

const idSchema = z.string().min(1).max(LIMITS.idLength);

const taskSchema = z
  .strictObject({
    format: z.literal('composite-finality/task'),
    version: z.literal(1),
    task_id: idSchema,
    /** The class in the delegator's catalog. A task of an unknown class may have any effect (AMB-G05). */
    task_class: idSchema,
    remote_org: idSchema,
    /** Both sides share a transaction coordinator, which rolls a canceled task back. */
    has_shared_coordinator: z.boolean(),
    /** GATE-14: whether one call cancels, reverses, and returns the receipt. */
    has_cancel_and_compensate: z.boolean().default(false),
    /** The effects that the task may have at the organization. The delegator cannot see which of them have happened. */
    effects: z
      .array(
        z
          .strictObject({
            effect: idSchema,
            /** Another organization, to which the remote one delegates this part. */
            delegated_to: idSchema.optional(),
            /** Whether a human must approve the call before it is made. */
            needs_approval: z.boolean().optional(),
          })
          .readonly(),
      )
      .max(LIMITS.taskEffects)
      .readonly(),
  })
  .refine(({ task_class, effects }) => task_class !== 'read_only' || effects.length === 0, {
    path: ['effects'],
    error: 'a read-only task has no effects',
  })
  .check(({ value: { remote_org, effects }, issues }) => {
    const refuse = (index: number, field: string, message: string) =>
      issues.push({ code: 'custom', path: ['effects', index, field], message, input: effects });
    for (const [index, { effect, delegated_to, needs_approval }] of effects.entries()) {
      if (effects.findIndex((each) => each.effect === effect) < index)
        refuse(index, 'effect', 'stands twice; give each effect a name of its own');
      if (delegated_to === remote_org)
        refuse(index, 'delegated_to', 'the organization that has the task already; leave it out');
      if (delegated_to !== undefined && needs_approval === true)
        refuse(
          index,
          'needs_approval',
          'the organization that makes the call asks for its approval, and that is another organization',
        );
    }
  })
  .readonly();

export type TaskDocument = z.infer<typeof taskSchema>;

export function readTaskDocument(bytes: Uint8Array): Parsed<TaskDocument> {
  // `kind` matches the end of the field `format`, and `namesLines` adds the line in the file to each problem.
  return readDocument(bytes, {
    name: 'delegated task',
    kind: /^task$/,
    read: readerFromSchema(taskSchema),
    namesLines: true,
  });
}
