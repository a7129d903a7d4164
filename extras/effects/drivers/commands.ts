/**
 * An action may be a command, such as a nightly job. This file lets the client treat it like a request: exit code 0 is a response
 * with the status 200, any other code is a 500, and a kill is no response.
 */
import { parseUntrustedJson } from '../../../conformance/io/values.ts';
import { watchWhetherJobActs } from '../clock/jobs.ts';
import {
  type ClientFactory,
  type ClientRequestData,
  NO_RESPONSE,
  type SentRequest,
  type ServerResponseData,
} from './client.ts';
import type { RunContext } from './run-context.ts';

function startCommand(context: RunContext, command: string, { route, values }: ClientRequestData): SentRequest {
  /** If the command is a scheduled job, the report warns when it never changes anything. */
  const stopWatchingJob = watchWhetherJobActs(context, command);
  const instance = context.supervisor.replicaOf(route.at);
  const program = context.start(command, instance.service.env, values, { instance });
  instance.commands.push(program);
  program.process.child.stdin?.end();
  const answer = program.exited.then(({ code }): ServerResponseData => {
    stopWatchingJob();
    if (code === null) return NO_RESPONSE;
    const text = code === 0 ? program.process.output.stdout : program.lastOutput;
    return { status: code === 0 ? 200 : 500, text, json: parseUntrustedJson(text) };
  });
  return { answer, hangUp: () => void program.kill() };
}

/** Wraps a client, so that it starts the routes that have `run`, and sends all others as before. */
export const withCommands =
  (clientOf: ClientFactory): ClientFactory =>
  (context, server) => {
    const client = clientOf(context, server);
    return {
      isMcp: client.isMcp,
      open: () => client.open(),
      isIdempotent: (route) => client.isIdempotent(route),
      async prepare(message) {
        const { run } = message.route;
        return run === undefined ? client.prepare(message) : () => startCommand(context, run, message);
      },
    };
  };
