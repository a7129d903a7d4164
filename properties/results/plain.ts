/** This file has the types and schemas that all results share. */
import * as z from 'zod';
import type { ClauseId } from '../../model/registry/clauses.ts';
import type { PropertyId } from '../property.ts';

/** A finding cites a clause of the specification, or an ambiguity (AMB-nn) if the specification is silent. */
export type ClauseOrAmbiguityId = ClauseId | `AMB-${string}`;

/** The names of properties and clauses are open sets in the published schema: a new one does not make an old reader fail. */
export const propertyIdSchema = z.string() as unknown as z.ZodType<PropertyId>;
export const citedSchema = z.string() as unknown as z.ZodType<ClauseOrAmbiguityId>;
/** A user's draft file may have an event handler that can never run, so that no check says anything about it. */
export const untriggerableHandlersSchema = z
  .array(z.string())
  .describe('The handlers that a mistake in the file keeps from being triggered. They make the run inconclusive.');

type Atom = string | number | boolean | null | undefined;
type DeepReadonly<T> = unknown extends T ? T : T extends Atom ? T : { readonly [K in keyof T]: DeepReadonly<T[K]> };

/** This is the type that a schema describes, made deeply readonly. */
export type Plain<Schema extends z.ZodType> = DeepReadonly<z.infer<Schema>>;
