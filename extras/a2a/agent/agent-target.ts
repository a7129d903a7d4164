/**
 * Turns the target and the options of `finality test agent` into a `Target`, or into a usage error (`refused`). The target is the URL of an agent or
 * `builtin:reference`. The user's commands, such as `--start-cmd`, start and kill the agent if they are given.
 */

import { CommandedServer } from '../../../conformance/harness/process/targets/commanded-server.ts';
import type { HttpCommands } from '../../../conformance/harness/process/targets/http.ts';
import type { Target } from '../../../conformance/harness/process/targets/target.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { readCardKey } from './card-key.ts';
import { referenceTarget } from './reference-target.ts';
import { serviceTarget } from './service-target.ts';

/** Returns undefined if `name` is neither a URL nor the built-in agent. */
export function agentTarget(
  name: string,
  commands: HttpCommands,
): Parsed<Target> | Promise<Parsed<Target>> | undefined {
  if (name === 'builtin:reference') return referenceTarget(name);
  if (!/^https?:/.test(name)) return undefined;
  if (!URL.canParse(name))
    return refused('', `"${name}" is no URL`, 'give http://HOST:PORT, where the card of the agent is');
  const { hostname, port, protocol } = new URL(name);
  const at = { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || (protocol === 'https:' ? 443 : 80)) };
  const headers: Record<string, string> = {};
  for (const line of commands.headers ?? []) {
    const [, header, value] = /^([\w-]+):\s*([^\r\n]*)$/.exec(line) ?? [];
    if (header === undefined || value === undefined)
      return refused('--header', 'it is no header', `write it as 'Authorization: Bearer …'`);
    headers[header] = value;
  }
  const allowed = commands.allowOrigin?.split(/\s*,\s*/) ?? [];
  const bad = allowed.find((each) => !/^https?:\/\//.test(each) || !URL.canParse(each));
  if (bad !== undefined) return refused('--allow-origin', `"${bad}" is no origin`, 'write it as https://HOST:PORT');
  const origins = allowed.map((each) => new URL(each).origin);
  const { order, leftStanding = 'warn' } = commands;
  if (!['warn', 'fail'].includes(leftStanding))
    return refused('--left-standing', `"${leftStanding}" is not known`, 'write warn or fail');
  const key = commands.cardKey === undefined ? undefined : readCardKey(commands.cardKey);
  if (key?.ok === false) return key;
  const service = {
    url: name,
    headers,
    origins,
    mustUndo: leftStanding === 'fail',
    ...(key && { cardKey: key.value }),
    ...(order === undefined ? {} : { order }),
  };
  return parsed(serviceTarget(name, service, new CommandedServer(at, commands, null)));
}
