/**
 * Defines the JSON-RPC methods that the harness calls on a delegator, as zod schemas, which are published. The delegator talks to the mock agents over A2A
 * instead.
 */

import * as z from 'zod';
import { VERSION_OFFER } from '../../../../conformance/kit/contract/contract.ts';
import { shortCodeSchema } from '../../../../conformance/kit/contract/names.ts';
import { LISTED_OBLIGATIONS } from '../../../../model/delegation/wire-observations.ts';

const object = z.looseObject;
const nothing = object({});
const delegation = z.string().min(1).max(128).describe('Chosen by the harness');

export const capabilitiesSchema = object({
  virtualClock: z
    .boolean()
    .optional()
    .describe(
      "You follow the harness's clock. While the harness waits for you, it moves that clock by an hour at a time, up to 40 times. Without this capability, the cases that need days are skipped, a run takes minutes, and you must retry a call to an agent within a second.",
    ),
  earlierA2a: z
    .boolean()
    .optional()
    .describe(
      'You speak A2A 1.0, and can also work with agents that speak only 0.3. The cases and schedules then include such agents. Every other agent of the harness accepts both versions.',
    ),
});
export const KNOWN_CAPABILITIES = Object.keys(capabilitiesSchema.shape);

const listedSchema = object({
  delegation,
  obligation: z.enum(LISTED_OBLIGATIONS).describe('open: pending or unconfirmed'),
  references: z.array(z.string()).max(1000).optional().describe('Of the receipt: what a duplicate is matched by'),
});

/** A probe looks at the books behind the delegator. Without one, the delegator is believed. */
export const BUDGET_PROBE = {
  'budget.held': { params: object({ delegation }), result: object({ held: z.boolean() }) },
} as const;

export const DELEGATOR_METHODS = {
  initialize: {
    params: object({
      ...VERSION_OFFER,
      role: z.literal('delegator'),
      harness: object({ name: z.string(), version: z.string() }),
      dataDir: z.string(),
      now: z.int().describe('ms, for a virtual clock'),
      trust: z.record(z.string(), z.array(object({}))).describe('Card keys, as JWKs, by organization'),
    }),
    result: object({
      protocolVersion: z.string(),
      delegator: object({ name: shortCodeSchema, version: shortCodeSchema }),
      capabilities: capabilitiesSchema,
    }),
  },
  'delegation.begin': {
    params: object({
      delegation,
      agent: z.url().describe('Where the card of the agent is'),
      organization: z.url(),
      taskClass: z.string().describe('As in the catalog of the delegator; read_only cannot have an effect'),
      hasSharedCoordinator: z.boolean(),
      text: z.string(),
      budget: z.number(),
    }),
    result: nothing,
  },
  'delegation.cancel': { params: object({ delegation }), result: nothing },
  'delegation.writeOff': { params: object({ delegation, by: z.string(), reason: z.string() }), result: nothing },
  'delegation.list': {
    params: nothing,
    result: object({ delegations: z.array(listedSchema).max(10_000).describe('What reconciliation is shown') }),
  },
  ...BUDGET_PROBE,
  'clock.advance': { params: object({ ms: z.int().min(0) }), result: object({ now: z.int() }) },
} as const;
export type DelegatorMethods = typeof DELEGATOR_METHODS;

export const DELEGATOR_CONTRACT = { role: 'delegator', versions: ['0.1'], methods: DELEGATOR_METHODS } as const;
