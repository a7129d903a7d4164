/** Converts the zod schemas of all methods into JSON Schemas (draft 2020-12), which `finality schema adapter` prints. */
import * as z from 'zod';
import { executionHandleSchema } from '../../../model/composite/handle-format.ts';
import { PROTOCOL_VERSION } from './contract.ts';
import { HARNESS_METHODS } from './harness-methods.ts';

export type MethodSchemas = Readonly<Record<string, { readonly params: z.ZodType; readonly result: z.ZodType }>>;

const schemaOf = (type: z.ZodType): object => z.toJSONSchema(type, { target: 'draft-2020-12', unrepresentable: 'any' });

const jsonSchemasOf = (methods: MethodSchemas): object =>
  Object.fromEntries(
    Object.entries(methods).map(([method, { params, result }]) => [
      method,
      { params: schemaOf(params), result: schemaOf(result) },
    ]),
  );

/** `roles` maps the name of each role to the methods that its target must serve. `probe` has the methods that a probe must serve. */
export function adapterSchemas(roles: Readonly<Record<string, MethodSchemas>>, probe: MethodSchemas): object {
  return {
    protocolVersion: PROTOCOL_VERSION,
    description:
      'The tables of states and codes are in docs/adapter.md and docs/extras/sagas/orchestrator-contract.md.',
    // The target itself must verify a handle, so the schemas of the calls accept any value there. This is the schema of a valid one.
    handle: schemaOf(executionHandleSchema),
    ...Object.fromEntries(Object.entries(roles).map(([role, methods]) => [role, jsonSchemasOf(methods)])),
    harness: jsonSchemasOf(HARNESS_METHODS),
    probe: jsonSchemasOf(probe),
  };
}
