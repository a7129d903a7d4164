/**
 * The zod schemas of the JSON-RPC methods that the harness calls on an orchestrator, and of the HTTP calls that the orchestrator makes. The texts in
 * `describe` are published. `docs/extras/sagas/orchestrator-contract.md` is the contract in words.
 */

import * as z from 'zod';
import { VERSION_OFFER } from '../../../../conformance/kit/contract/contract.ts';
import { shortCodeSchema } from '../../../../conformance/kit/contract/names.ts';
import { SAGA_ENDS } from '../../../../model/saga/observations.ts';
import { workflowSchema } from './workflow.ts';

const object = z.looseObject;
const nothing = object({});
const saga = z.string().min(1).max(128);
const step = z.string().min(1).max(128);
const key = z.string().min(1).max(255);

export const capabilitiesSchema = object({
  workflows: z
    .array(z.string().max(128))
    .max(64)
    .optional()
    .describe(
      "If your workflows are code, list the ones that you run. The suite's are `order-payment-shipment`, `finality/trip` and `finality/notice`. Most cases run the first, in which each step builds on the earlier ones and has an inverse. You must still read the services, times and policies from the document.",
    ),
  virtualClock: z
    .boolean()
    .optional()
    .describe(
      'You take all time from the harness. Runs are faster, and show pauses and deadlines of days and months. Without this capability, no pause, outage or deadline of more than some seconds is tested.',
    ),
  journal: z
    .boolean()
    .optional()
    .describe('You respond to `saga.journal`. Without it, the cases about journals do not apply.'),
  decisions: z.boolean().optional().describe('You respond to `saga.decide`.'),
});
export const KNOWN_CAPABILITIES = Object.keys(capabilitiesSchema.shape);

const entrySchema = object({
  entry: z.enum(['intent', 'committed', 'failed', 'unknown', 'compensated']),
  step,
  key: key.optional(),
});
export type SagaJournalEntry = z.infer<typeof entrySchema>;

export const SAGA_METHODS = {
  initialize: {
    params: object({
      ...VERSION_OFFER,
      role: z.literal('saga'),
      harness: object({ name: z.string(), version: z.string() }),
      dataDir: z.string(),
      now: z.number().optional().describe('What the virtual clock shows, in ms.'),
    }),
    result: object({
      protocolVersion: z.string(),
      orchestrator: object({ name: shortCodeSchema, version: shortCodeSchema }),
      capabilities: capabilitiesSchema,
    }),
  },
  'saga.start': {
    params: object({
      saga,
      workflow: workflowSchema,
      url: z.string(),
      businessKey: z.string().optional(),
      input: nothing.optional(),
    }),
    result: nothing,
  },
  'saga.result': {
    params: object({ saga }),
    result: object({
      state: z.enum(['running', ...SAGA_ENDS]),
      open: z.array(step).max(64).optional().describe('If escalated: steps whose effect stands, or is unknown.'),
    }),
  },
  'saga.bounced': { params: object({ saga, step }), result: nothing },
  'clock.advance': {
    params: object({ ms: z.int().min(0) }),
    result: object({ now: z.number(), next: z.number().optional().describe('When its earliest timer is due.') }),
  },
  'saga.journal': { params: object({ saga }), result: object({ entries: z.array(entrySchema).max(10_000) }) },
  'saga.decide': {
    params: object({ saga, step, decision: z.enum(['accept', 'retry']), by: z.string() }),
    result: nothing,
  },
} as const;
export type SagaMethods = typeof SAGA_METHODS;

export const SAGA_CONTRACT = { role: 'saga', versions: ['0.1', '0.2'], methods: SAGA_METHODS } as const;

const refusal = object({ error: z.string(), code: z.literal('key_in_use').optional() });

/** The HTTP calls of the orchestrator to the services, with the bodies of requests and responses. */
export const SERVICE_CALLS = {
  'POST {url}/STEP': {
    params: object({ input: nothing.optional() }),
    result: z.union([object({ id: shortCodeSchema }), refusal]),
  },
  'GET {url}/STEP': {
    params: nothing,
    result: z.union([
      object({ state: z.literal('committed'), id: shortCodeSchema }),
      object({ state: z.literal('reversed') }),
      object({ final: z.boolean() }).describe('404'),
      object({ error: z.string() }),
    ]),
  },
  'POST {url}/STEP/inverse': {
    params: object({ id: shortCodeSchema }),
    result: z.union([nothing, refusal]),
  },
} as const;
