/** The JSON-RPC contract of a party: `initialize`, which all roles have, and one method for each kind of event. It is also published as a JSON Schema. */
import * as z from 'zod';
import { type Contract, VERSION_OFFER } from '../../../../conformance/kit/contract/contract.ts';
import { shortCodeSchema } from '../../../../conformance/kit/contract/names.ts';
import { EVENT_METHODS, logLineSchema } from '../wire.ts';

const object = z.looseObject;

const PARTY_METHODS = {
  initialize: {
    params: object({
      ...VERSION_OFFER,
      role: z.literal('party'),
      harness: object({ name: z.string(), version: z.string() }),
      dataDir: z.string(),
    }),
    result: object({
      protocolVersion: z.string(),
      party: object({ name: shortCodeSchema, version: shortCodeSchema }),
      capabilities: object({ callTimeoutMs: z.int().min(1).max(600_000).optional() }).default({}),
    }),
  },
  ...EVENT_METHODS,
} as const;
export type PartyMethods = typeof PARTY_METHODS;

export const PARTY_CONTRACT: Contract<PartyMethods> = { role: 'party', versions: ['0.1'], methods: PARTY_METHODS };

/** One schema for a line of a log, with the parameters and the result of each method among its `$defs`. */
export function partyJsonSchema(): object {
  const schemaOf = (type: z.ZodType): object => {
    const { $schema: _, ...schema } = z.toJSONSchema(type, { io: 'input' });
    return schema;
  };
  const methods = Object.entries(PARTY_METHODS).flatMap(([method, { params, result }]) => [
    [`${method}.params`, schemaOf(params)],
    [`${method}.result`, schemaOf(result)],
  ]);
  return {
    ...z.toJSONSchema(logLineSchema, { io: 'input' }),
    title: `A line of a party's log, and in $defs the methods of contract ${PARTY_CONTRACT.versions.at(-1)}`,
    description: 'See docs/extras/own-models/party-contract.md.',
    $defs: Object.fromEntries(methods),
  };
}
