/** The two subjects that the harness sends requests to. They differ in their client. */
import { checkSigning } from '../file/provider-checks.ts';
import type { Spec } from '../file/spec.ts';
import { ActionRun } from './actions.ts';
import { type ClientOf, httpClient } from './client.ts';
import { withCommands } from './commands.ts';
import { mcpClient } from './mcp-client.ts';
import { ServerRun } from './server.ts';
import type { Problem, Subject } from './subject.ts';

const idle = { outcome: 'Remove it.', allOrNone: 'Remove it.' };

const playOf =
  (clientOf: ClientOf): Subject['open'] =>
  (stage) =>
    stage.action === undefined
      ? new ServerRun(stage, clientOf)
      : new ActionRun(stage, withCommands(clientOf), stage.action);

export const SERVICE: Subject = {
  title: 'service',
  description: 'a service',
  idle,
  check(spec, problem) {
    const { run, port } = spec.server ?? {};
    checkServer(spec, problem);
    problem(
      run !== undefined && port === undefined && !run.includes('{port}'),
      [spec.kind],
      'Nothing says where the service listens.',
      'Add "port": "env:PORT", or a number, or write {port} in the command.',
    );
  },
  open: playOf(httpClient),
};

export const MCP_SERVER: Subject = {
  title: 'MCP server',
  description: 'an MCP server',
  idle,
  check: checkServer,
  open: playOf(mcpClient),
};

function checkServer(spec: Spec, problem: Problem): void {
  const { kind, server: { run, url } = {} } = spec;
  const hasActions = spec.actions.length > 0 || spec.client !== undefined;
  problem(spec.keyForm !== undefined && spec.key === undefined, ['keyForm'], 'No key is sent.', 'Add "key".');
  problem(
    spec.worker !== undefined && !hasActions,
    ['worker'],
    'A server has a worker only beside "actions".',
    'Write its requests as actions, or start the worker in "run".',
  );
  checkSigning(spec.server?.sign ?? {}, [kind, 'sign'], problem);
  problem(spec.mcp?.sign !== undefined, [kind, 'sign'], 'Calls of tools are not signed.', 'Remove it.');
  problem((run === undefined) === (url === undefined), [kind], 'It needs either "run" or "url".', 'Keep one of them.');
  problem(
    url !== undefined && spec.services.length > 0,
    ['services'],
    'A server that is running already cannot be led to the harness.',
    'Give "run" in place of "url", or count its effects by "list".',
  );
  problem(
    !hasActions && spec.effects.length > 0 && spec.effects.every(({ at }) => at !== undefined),
    ['effects'],
    'No effect says which requests the harness should send.',
    'Add an effect without "at", with the routes of the program under test.',
  );
}
