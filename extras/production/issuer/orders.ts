/**
 * Defines the input of `issueComposite` and `issueCompensation` in issuer.ts: the acts to approve, and the terms of their handles.
 * docs/extras/production/sidecar.md shows these descriptions.
 */
import * as z from 'zod';
import { actSchema } from '../../../conformance/kit/contract/act.ts';
import { generationSchema, idSchema, nameSchema } from '../../../model/composite/handle-format.ts';

const milliseconds = z.int().min(1);

const terms = {
  compositeId: nameSchema.describe('The id of the transaction.'),
  issuer: idSchema.default('issuer').describe("The issuer's name in the handles."),
  generation: generationSchema
    .default(1)
    .describe(
      'The generation of the handles. A sink accepts only its current generation, so setting a higher one with `sink.revoke` revokes all earlier handles. A lower one changes nothing.',
    ),
  validMs: milliseconds.default(3_600_000).describe('How long the handles can be used.'),
};

const act = {
  childId: nameSchema.describe('The id of the child.'),
  sinkId: idSchema.describe('The sink that carries it out.'),
  act: actSchema.describe('What is to be done.'),
};

const childSchema = z.strictObject({
  ...act,
  ttlMs: milliseconds.default(60_000).describe('How long the child waits for the decision before it asks the log.'),
  prepare: z
    .boolean()
    .default(true)
    .describe('Give `false` for a post-only sink. The composite then has the mitigation profile.'),
});

export const compositeSchema = z.strictObject({
  ...terms,
  coordinatorId: idSchema.default('coordinator').describe("The coordinator's name in the handles."),
  deadlineMs: milliseconds.default(30_000).describe('How long the coordinator waits for the promises.'),
  children: z
    .array(childSchema)
    .refine((all) => all.some(({ prepare }) => prepare), 'at least one child must prepare')
    .refine((all) => new Set(all.map(({ childId }) => childId)).size === all.length, 'two have the same childId')
    .describe('The parts of the transaction, each with the fields below.'),
});

export const compensationSchema = z
  .strictObject({ ...terms, ...act, parent: nameSchema })
  .refine(({ compositeId, parent }) => compositeId !== parent, 'a compensation has a compositeId of its own');

export type Terms = z.output<z.ZodObject<typeof terms>>;
export type CompositeOrder = z.input<typeof compositeSchema>;
export type CompensationOrder = z.input<typeof compensationSchema>;
