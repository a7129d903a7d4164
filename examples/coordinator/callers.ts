/** The options by which the log server and the coordinator know their callers. */
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { type Caller, callersIn } from 'composite-finality/coordinator';
import { RpcError, UNAUTHORIZED, warn } from './rpc.ts';

export const CALLER_OPTIONS = {
  callers: { type: 'string' },
  'under-test': { type: 'boolean', default: false },
} as const;

/** Throws unless the request has the token of one of these callers. */
export type Demand = (request: IncomingMessage, ...allowed: readonly Caller[]) => void;

/** The error of `JSON.parse` would quote a token. */
function jsonIn(path: string): unknown {
  const text = new TextDecoder().decode(readFileSync(path));
  try {
    return JSON.parse(text);
  } catch {
    throw new Error(`${path} is not JSON`);
  }
}

/** Ends the process if the file is missing or wrong. Under test, the harness makes all calls, and has no token. */
export function demandFrom(
  options: { readonly callers?: string | undefined; readonly 'under-test': boolean },
  required: readonly Caller[],
): Demand {
  if (options['under-test'] && options.callers === undefined) return () => {};
  try {
    if (options.callers === undefined)
      throw new Error(
        `give a file with the tokens of the callers (${required.join(', ')}), since every user of this machine can reach the port`,
      );
    const { recognise } = callersIn(jsonIn(options.callers), required);
    return (request, ...allowed) => {
      const caller = recognise(request.headers.authorization);
      if (caller === undefined || !allowed.includes(caller))
        throw new RpcError(
          UNAUTHORIZED,
          `send "Authorization: Bearer TOKEN" with a token of the ${allowed.join(' or the ')}`,
        );
    };
  } catch (error) {
    warn(`error: --callers: ${error instanceof Error ? error.message : error}`);
    process.exit(2);
  }
}
