/**
 * Every command with its line in the help, grouped by the task that it is for. Only the command that is asked for is loaded, so that the
 * help starts fast.
 */
import type { Command } from 'commander';
import { addedByParts } from '../../runs/parts.ts';

interface Listed {
  readonly task: string;
  readonly description: string;
  readonly load: () => Promise<Command>;
}

export interface CommandOfExtra extends Omit<Listed, 'task'> {
  readonly name: string;
}

export const TASKS = [
  'Test an implementation:',
  'Check a protocol or a changed rule:',
  'Gate a pull request:',
  'Look at a failure:',
  'Extras:',
] as const;
const [TEST, DRAFT, GATE, FAILURE, EXTRA] = TASKS;

/** The opening of the help, of the README and of the package's description. */
export const PURPOSE =
  'Find the crash, race or retry that makes your service charge twice or lose a reservation, and check changes to a two-phase commit protocol.';

/** A row of the help says what the user has, such as "a service to test", and then which commands to run. */
export type HelpUseCase = readonly [has: string, ...commands: string[]];

/** The table at the top of the help. package/test/readme.test.ts checks that README.md has these commands and no others. */
export const HELP_USE_CASES: readonly HelpUseCase[] = [
  ['a service to test', 'finality init hooks typescript --module', 'npx vitest run'],
  ['a rule to change', 'finality draft init my.ts', 'finality compare reference my.ts'],
  ['a pull request to guard', 'finality gate .finality/runs --policy FILE'],
];

const CORE_COMMANDS: Readonly<Record<string, Listed>> = {
  init: {
    task: TEST,
    description: 'write a working adapter (a TARGET) to start from',
    load: async () => (await import('../commands/init.ts')).initCommand(),
  },
  doctor: {
    task: TEST,
    description: 'check that your adapter answers, and say what to fix if not',
    load: async () => (await import('../commands/doctor.ts')).doctorCommand(),
  },
  test: {
    task: TEST,
    description: 'inject faults into a real program, and say what breaks and why',
    load: async () => (await import('../commands/test.ts')).testCommand(),
  },
  schema: {
    task: TEST,
    description: 'print the JSON Schema of a contract or file format',
    load: async () => (await import('../commands/schema.ts')).schemaCommand(),
  },
  main: {
    task: DRAFT,
    description: 'check the claims, and catch planted bugs (npm start)',
    load: async () => (await import('../commands/main.ts')).mainCommand(),
  },
  lint: {
    task: DRAFT,
    description: 'check a composite or workflow document against static rules',
    load: async () => (await import('../commands/lint.ts')).lintCommand(),
  },
  sim: {
    task: DRAFT,
    description: 'simulate a document or your system under seeded faults',
    load: async () => (await import('../commands/sim.ts')).simCommand(),
  },
  verify: {
    task: DRAFT,
    description: 'model-check every schedule, up to a bound',
    load: async () => (await import('../commands/verify.ts')).verifyCommand(),
  },
  prove: {
    task: DRAFT,
    description: 'prove a draft for any number of children and faults',
    load: async () => (await import('../commands/prove.ts')).proveCommand(),
  },
  draft: {
    task: DRAFT,
    description: 'write a file of changed rules (a draft), or show its changes',
    load: async () => (await import('../commands/draft.ts')).draftCommand(),
  },
  compare: {
    task: DRAFT,
    description: 'show what a changed draft or system breaks and repairs',
    load: async () => (await import('../commands/compare.ts')).compareCommand(),
  },
  mutate: {
    task: DRAFT,
    description: 'break one rule at a time, check that a property notices',
    load: async () => (await import('../commands/mutate.ts')).mutateCommand(),
  },
  findings: {
    task: DRAFT,
    description: 'print a review of the Internet-Draft, with runs and repairs',
    load: async () => (await import('../commands/findings.ts')).findingsCommand(),
  },
  gate: {
    task: GATE,
    description: 'pass only if every run that a policy requires ran and passed',
    load: async () => (await import('../commands/gate.ts')).gateCommand(),
  },
  runs: {
    task: GATE,
    description: 'list, compare and merge the records of runs',
    load: async () => (await import('../commands/runs.ts')).runsCommand(),
  },
  report: {
    task: GATE,
    description: 'print a recorded run as text, JUnit, SARIF, Markdown or more',
    load: async () => (await import('../commands/report.ts')).reportCommand(),
  },
  replay: {
    task: FAILURE,
    description: 'replay a recorded failure and say whether it still fails',
    load: async () => (await import('../commands/replay.ts')).replayCommand(),
  },
  explore: {
    task: FAILURE,
    description: 'step through a model or a failure in the browser',
    load: async () => (await import('../commands/explore.ts')).exploreCommand(),
  },
  explain: {
    task: FAILURE,
    description: 'explain an id: CEF-TIM-06, AMB-03, M-20, N-08 or T1',
    load: async () => (await import('../commands/explain.ts')).explainCommand(),
  },
  list: {
    task: FAILURE,
    description: 'list clauses, properties, cases, mutants and more',
    load: async () => (await import('../commands/list.ts')).listCommand(),
  },
};

export const allCommands = (): Readonly<Record<string, Listed>> => ({
  ...CORE_COMMANDS,
  ...Object.fromEntries(addedByParts<CommandOfExtra>('commands').map((each) => [each.name, { ...each, task: EXTRA }])),
});
