/**
 * Chooses the driver for a run by the form of its effects file: one that has actions, a script that makes its calls and exits, or a server with
 * resources. The search calls it once for each run.
 */
import { formOf } from '../../../conformance/harness/effects-file/spec.ts';
import { ActionDriver } from './action-driver.ts';
import { httpClient } from './client.ts';
import { withCommands } from './commands.ts';
import type { Driver } from './driver.ts';
import { mcpClient } from './mcp-client.ts';
import { ResourceDriver } from './resource-driver.ts';
import type { RunContext } from './run-context.ts';
import { ScriptDriver } from './script-driver.ts';

export function driverFor(context: RunContext): Driver {
  const { spec, action } = context;
  const client = spec.kind === 'mcp' ? mcpClient : httpClient;
  if (action !== undefined) return new ActionDriver(context, withCommands(client), action);
  return formOf(spec) === 'script' ? new ScriptDriver(context) : new ResourceDriver(context, client);
}
