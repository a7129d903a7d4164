/** An action may be a command, such as a nightly job. It is sent like a request, and its exit is its answer. */
import { jsonIn } from '../../../../io/values.ts';
import { watchJob } from '../clock/jobs.ts';
import { type Answer, type ClientOf, type Message, NO_ANSWER, type Sending } from './client.ts';
import type { RunContext } from './run-context.ts';

function started(context: RunContext, command: string, { values, route }: Message): Sending {
  const [began, ended] = [context.now(), watchJob(context, command)];
  const program = context.start(command, context.spec.server?.env ?? {}, values);
  context.deployment.commands.push(program);
  program.process.child.stdin?.end();
  const answer = program.exited.then(({ code }): Answer => {
    context.commandMs[route.path] = context.now() - began;
    ended();
    const text = code === 0 ? program.process.output.stdout : program.said;
    return code === null ? NO_ANSWER : { status: code === 0 ? 200 : 500, text, json: jsonIn(text) };
  });
  return { answer, hangUp: () => void program.kill() };
}

export const withCommands =
  (clientOf: ClientOf): ClientOf =>
  (context, server) => {
    const client = clientOf(context, server);
    return {
      isMcp: client.isMcp,
      open: () => client.open(),
      isIdempotent: (route) => client.isIdempotent(route),
      async prepare(message) {
        const { run } = message.route;
        return run === undefined ? client.prepare(message) : () => started(context, run, message);
      },
    };
  };
