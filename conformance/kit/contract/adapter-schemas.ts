/** JSON Schemas (draft 2020-12) of all methods, for `finality schema adapter`. */
import * as z from 'zod';
import { executionHandleSchema } from '../../../model/composite/handle-format.ts';
import { PROTOCOL_VERSION } from './contract.ts';
import { HARNESS_METHODS } from './harness-methods.ts';

export type Published = Readonly<Record<string, { readonly params: z.ZodType; readonly result: z.ZodType }>>;

const schemaOf = (type: z.ZodType): object => z.toJSONSchema(type, { target: 'draft-2020-12', unrepresentable: 'any' });

const published = (methods: Published): object =>
  Object.fromEntries(
    Object.entries(methods).map(([method, { params, result }]) => [
      method,
      { params: schemaOf(params), result: schemaOf(result) },
    ]),
  );

/**
 * `roles`: by name, what a target in that role is asked. `probe`: what a probe of the real system is asked.
 */
export function adapterSchemas(roles: Readonly<Record<string, Published>>, probe: Published): object {
  return {
    protocolVersion: PROTOCOL_VERSION,
    description:
      'The tables of states and codes are in docs/adapter.md and docs/extras/sagas/orchestrator-contract.md.',
    /** On the wire the target checks the handle, so the schemas of the calls accept anything. */
    handle: schemaOf(executionHandleSchema),
    ...Object.fromEntries(Object.entries(roles).map(([role, methods]) => [role, published(methods)])),
    harness: published(HARNESS_METHODS),
    probe: published(probe),
  };
}
