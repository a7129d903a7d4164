/**
 * The schema of the field `allow` of an effects file. A *contained* program runs in a network of its own, and `allow` lists the servers outside that network
 * which it may still reach. The `describe` texts are copied into the reference in docs/.
 */
import * as z from 'zod';
import { stringWithPattern } from './parts.ts';

const port = z.int().min(1).max(65_535);

export const allow = z
  .array(
    z.union([
      port,
      stringWithPattern(/^\//, 'This is no path of a socket', 'Write a whole path, or a port without quotes.'),
      z.strictObject({
        port: port.describe('A loopback port.'),
        faults: z.boolean().optional().describe('`false` exempts the port: no connection to it is cut or held.'),
      }),
    ]),
  )
  .optional()
  .describe(
    'Loopback ports and Unix sockets that a contained program may reach. Its connections to these ports get faults, whatever their protocol.',
  );
