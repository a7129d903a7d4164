/** The member `allow` of an effects file: the servers outside that a contained program may reach. */
import * as z from 'zod';
import { matching } from './parts.ts';

const port = z.int().min(1).max(65_535);

export const allow = z
  .array(
    z.union([
      port,
      matching(/^\//, 'This is no path of a socket', 'Write a whole path, or a port without quotes.'),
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
