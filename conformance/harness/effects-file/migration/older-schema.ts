/**
 * The schema of versions 1 and 2 of the effects file, by which `migrated.ts` validates an older file. Those versions describe one program, which may have a
 * worker, a database and Redis. Their `services` are only providers.
 */
import * as z from 'zod';
import { action, database, invariant, step } from '../flow-schema.ts';
import { call, command, name, pointer } from '../parts.ts';
import { bookObject, effect, generalFields, server, service } from '../schema.ts';

export const olderFileSchema = z.strictObject({
  ...generalFields.shape,
  version: z.literal([1, 2]),
  run: command.optional(),
  serve: z.strictObject({ ...server, fresh: z.boolean().optional() }).optional(),
  mcp: z.strictObject({ ...server, path: pointer.optional() }).optional(),
  worker: command.optional(),
  workers: z.int().min(1).optional(),
  database: database.optional(),
  redis: database.pick({ env: true, ignore: true }).optional(),
  services: z.record(name, service.omit({ sandbox: true }).extend({ run: command.optional() })).optional(),
  effects: z.record(name, effect).default({}),
  given: z.array(step).optional(),
  actions: z.record(name, action).optional(),
  books: z.record(name, z.union([call, bookObject])).optional(),
  always: z.record(name, invariant).optional(),
});

export type OlderFile = z.infer<typeof olderFileSchema>;

/** The fields that name the program under test. A file has one of them. */
export const PROGRAM_FIELDS = ['run', 'serve', 'mcp'] as const;
