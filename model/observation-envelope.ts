/** The fields that every line of a trace has, and the function that builds the schema of one kind of line. */
import * as z from 'zod';
import { ROLES } from './names.ts';

export const id = z.string().min(1).max(128);

export const commonLineFields = {
  /** The number of the line, counted from 0 without gaps. */
  seq: z.int().min(0),
  /** The time in ms, on the simulated clock. */
  at: z.int().min(0),
  /** The id of the transaction that the line is about: a composite, or else a saga or a delegated task. */
  composite: id,
  /** The name of the participant at which this has happened, such as `pay`. */
  party: id,
  /** The kind of that participant, such as `child`. */
  role: z.enum(ROLES),
  /** The child that the line is about. If this is absent and the role is `child`, that child is the party itself. */
  child: id.optional(),
  /** A child that is tried several times gets a new handle each time. This says which of them the line is about. */
  handle: id.optional(),
  /** The `seq` of the line that has caused this one. */
  cause: z.int().min(0).optional(),
};

/**
 * The schema of the lines of one `type`: the common fields, and those of `shape`. The description `about` is published
 * in the JSON Schema of traces and in `docs/generated/trace-lines.md`.
 */
export const traceLineSchema = <T extends string, S extends z.ZodRawShape>(type: T, about: string, shape: S) =>
  z.looseObject({ type: z.literal(type), ...commonLineFields, ...shape }).describe(about);
