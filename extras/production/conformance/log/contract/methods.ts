/**
 * Defines the JSON-RPC methods that the harness calls on a decision log, as zod schemas. The schemas are published, and the comments on the methods appear in
 * the contract's page. `conformance/harness/contract/` has what every role shares.
 */

import * as z from 'zod';
import { VERSION_OFFER } from '../../../../../conformance/kit/contract/contract.ts';
import { shortCodeSchema } from '../../../../../conformance/kit/contract/names.ts';
import { idSchema, nameSchema } from '../../../../../model/composite/handle-format.ts';

const object = z.looseObject;
const nothing = object({});
const text = z.string().max(1_024);
const register = { compositeId: nameSchema, compositeDigest: idSchema };
const decision = z.enum(['COMMIT', 'ABORT']);

export const logCapabilitiesSchema = object({
  callTimeoutMs: z
    .int()
    .min(1)
    .max(600_000)
    .optional()
    .describe('How long a call may take, in ms. The harness waits at least ten times as long for a response.'),
  keepsInFolder: z
    .boolean()
    .optional()
    .describe(
      'All data is in `FINALITY_DATA_DIR`, so killing the process shows whether it is durable. Without this capability, give `--start-cmd` for the store.',
    ),
  checksWriters: z.boolean().optional().describe('The log refuses COMMIT from a child.'),
  retires: z
    .boolean()
    .optional()
    .describe(
      'The log has `log.retire`. It must never delete an old decision, but it may retire one that no child waits for any more.',
    ),
  keepsMs: z
    .int()
    .min(1)
    .optional()
    .describe(
      'The log forgets a decision after so many ms. This admits a defect, so such a log fails the test (CONTRACT-RETENTION).',
    ),
});

/** What the harness asks a decision log. */
export const LOG_METHODS = {
  /** Respond with `protocolVersion`, `log: {name, version}`, `logId` and `capabilities`. */
  initialize: {
    params: object({
      ...VERSION_OFFER,
      role: z.literal('log'),
      harness: object({ name: z.string(), version: z.string() }),
      dataDir: z.string(),
    }),
    result: object({
      protocolVersion: z.string(),
      log: object({ name: shortCodeSchema, version: shortCodeSchema, vendor: shortCodeSchema.optional() }),
      logId: idSchema,
      capabilities: logCapabilitiesSchema,
    }),
  },
  /**
   * `role` is `coordinator` or `child`. Respond with `outcome`: `won`, or `refused` with the `value` that the register
   * holds.
   */
  'log.cas': {
    params: object({ ...register, value: decision, writer: nameSchema, role: z.enum(['coordinator', 'child']) }),
    result: object({
      outcome: z.enum(['won', 'refused']),
      value: z.string().optional().describe('what the register holds: COMMIT, ABORT, or RETIRED with retiredValue'),
      retiredValue: decision.optional(),
    }),
  },
  /** Respond with `value` (EMPTY, COMMIT or ABORT) and `writer`. */
  'log.read': {
    params: object(register),
    result: object({
      value: z.enum(['EMPTY', 'COMMIT', 'ABORT', 'RETIRED']),
      retiredValue: decision.optional(),
      writer: nameSchema.optional(),
    }),
  },
  /** Respond with `{}`. From then on `value` is RETIRED, with `retiredValue`, and every write is refused. */
  'log.retire': { params: object(register), result: nothing },
  /** This method is optional. The run is over, and these registers are not needed any more. Respond with `{}`. */
  'log.remove': { params: object({ registers: z.array(object(register)) }), result: nothing },
  /**
   * This method is optional. Respond with `settings`, a list of `{name, value}`. Add `risk` if the value is wrong, or
   * `unread` with the reason if it is not known, and a `remedy`. Any error but -32601 leaves durability not judged.
   */
  'log.settings': {
    params: nothing,
    result: object({
      settings: z
        .array(
          object({ name: text, value: text, risk: text.optional(), unread: text.optional(), remedy: text.optional() }),
        )
        .max(1_000)
        .describe(
          'settings that durability depends on; risk: what goes wrong with this value; unread: why it is not known',
        ),
    }),
  },
  /** Respond with `{}`. */
  shutdown: { params: nothing, result: nothing },
} as const;
export type LogMethods = typeof LOG_METHODS;
