/**
 * Validates the first line of a record, which may come from another machine. `RunHeader` in `record.ts` explains the fields. The schema is
 * strict, so an earlier release refuses a header with a new field. `migrations/versions.ts` derives the schemas of older versions from this
 * one.
 */
import * as z from 'zod';
import { testFormSchema } from '../../properties/results/test-form.ts';
import { boundedString as text } from '../check.ts';
import { BUILDS, MAX_CHANGES } from './identity.ts';
import { EVENTS_FORMAT, EVENTS_VERSION } from './record.ts';

export const KINDS = [
  'main',
  'campaign',
  'lint',
  'mutations',
  'trace',
  'replay',
  'verification',
  'conformance',
  'comparison',
  'matrix',
  'findings',
  'proof',
  'command',
] as const;

/** The id of a commit or a tree becomes an argument of git, so it must be hexadecimal. */
const objectId = z.string().regex(/^[\da-f]{40,64}$/);
const changeSchema = z.strictObject({ path: text, digest: z.string().regex(/^\w{1,64}$/) });
const codeSchema = z.strictObject({
  commit: objectId.nullable(),
  tree: objectId.nullable(),
  changes: z.array(changeSchema).max(MAX_CHANGES),
});

export const headerSchema = z.strictObject({
  format: z.literal(EVENTS_FORMAT),
  version: z.literal(EVENTS_VERSION),
  kind: z.enum(KINDS),
  release: text,
  job: z.strictObject({ pipeline: text, name: text }).nullable(),
  folder: text.optional(),
  artifact: text.nullable(),
  files: z.array(z.strictObject({ path: text, digest: text })).max(10_000),
  program: z.array(text).max(10_000).optional(),
  build: z.enum(BUILDS),
  code: codeSchema.optional(),
  isGated: z.literal(true).optional(),
  plan: z.json(),
  test: testFormSchema.optional(),
  shard: z
    .strictObject({ index: z.int().min(1).max(10_000), of: z.int().min(1).max(10_000) })
    .refine(({ index, of }) => index <= of, 'no such shard')
    .nullable(),
});
