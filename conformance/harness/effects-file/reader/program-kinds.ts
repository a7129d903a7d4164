/**
 * Says for each kind of program (a script, an HTTP server, an MCP server) what an effects file must have beyond its schema. `checks.ts` looks up the file's
 * kind in `PROGRAM_KINDS`. `problem(isWrong, path, reason, remedy)` reports only if `isWrong` is true.
 */
import type { ReportProblemIf } from '../problem.ts';
import type { ProgramKindName, Spec } from '../spec.ts';
import { checkSigning } from './provider-checks.ts';

interface ProgramKind {
  /** The name of this kind in a result. */
  readonly title: string;
  /** The name of this kind in a message about a mistake in the file. */
  readonly description: string;
  /** The fields of the file that this kind of program ignores, each with the remedy that is printed if the file has it. */
  readonly idle: Readonly<Partial<Record<keyof Spec, string>>>;
  check(spec: Spec, problem: ReportProblemIf, isOfHooks: boolean): void;
}

const SCRIPT: ProgramKind = {
  title: 'program',
  description: 'a program that calls',
  idle: {
    key: 'Move it into the service that deduplicates.',
    keyForm: 'Remove it.',
    answers: 'Write "outcome" in its place.',
  },
  check({ outcome = {} }, problem) {
    const matchers = Object.values(outcome).flat();
    const twice = matchers.find((matcher, index) => matchers.indexOf(matcher) !== index);
    problem(twice !== undefined, ['outcome'], `${JSON.stringify(twice)} has two meanings.`, 'Keep it in one list.');
  },
};

const idle = {
  outcome: 'Remove it.',
  allOrNone: 'Remove it, or describe the server by "actions". A success must make all effects of its request anyway.',
};

const SERVICE: ProgramKind = {
  title: 'service',
  description: 'a service',
  idle,
  check: checkServer,
};

const MCP_SERVER: ProgramKind = {
  title: 'MCP server',
  description: 'an MCP server',
  idle,
  check: checkServer,
};

export const PROGRAM_KINDS: Readonly<Record<ProgramKindName, ProgramKind>> = {
  run: SCRIPT,
  serve: SERVICE,
  mcp: MCP_SERVER,
};

function checkServer(spec: Spec, problem: ReportProblemIf, isOfHooks: boolean): void {
  const { kind, server: { run, url } = {} } = spec;
  const hasActions = isOfHooks || spec.actions.length > 0 || spec.client !== undefined;
  problem(spec.keyForm !== undefined && spec.key === undefined, ['keyForm'], 'No key is sent.', 'Add "key".');
  const here = ['services', spec.ownServices[0].name];
  checkSigning(spec.server?.sign ?? {}, [...here, 'sign'], problem);
  problem(
    kind === 'mcp' && spec.server?.sign !== undefined,
    [...here, 'sign'],
    'Calls of tools are not signed.',
    'Remove it.',
  );
  problem((run === undefined) === (url === undefined), here, 'It needs either "run" or "url".', 'Keep one of them.');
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
