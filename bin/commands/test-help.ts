/** Has the help texts of `finality test [ROLE] --help`, and decides which options each role's help shows. Tests pin these texts. */
import type { Option } from 'commander';
import type { Role } from '../../conformance/harness/role.ts';
import { refusesFlag } from '../../conformance/harness/runner/role-options.ts';
import { defaultTester, testerNamed } from '../../runs/library/testers.ts';
import { roleNamed } from '../../runs/roles.ts';

interface RoleHelp {
  readonly about: string;
  /** The path of the role's manual, below `docs/`. */
  readonly page: string;
  readonly examples?: readonly string[];
}

const ROLES: Readonly<Record<string, RoleHelp>> = {
  sink: { about: 'a participant of two-phase commit, behind a JSON-RPC adapter', page: 'guides/sinks.md' },
  hooks: { about: 'a sink that is four functions or an existing API behind the sink kit', page: 'hooks.md' },
  effects: {
    about: 'an unmodified script, REST service or MCP server, described in a short file',
    page: 'extras/effects/applications.md',
  },
  party: {
    about: 'a program in any language, against a role of your own XState system',
    page: 'extras/own-models/model-to-code.md',
  },
  coordinator: {
    about: 'a coordinator of two-phase commit, behind an adapter',
    page: 'extras/production/coordinator-contract.md',
    examples: ['finality init coordinator python    # writes one to start from, and says how to test it'],
  },
  system: {
    about: 'a coordinator, sinks and a log that run together, named in a file',
    page: 'extras/production/test-system.md',
    examples: [
      'finality test system builtin:reference --case act-closes    # the demonstration of examples/demo',
      'finality test system shop.system.json --runs 200',
    ],
  },
  log: {
    about: 'Redis, PostgreSQL, etcd, MySQL, NATS or SQLite as a decision log, by its URL',
    page: 'extras/production/logs.md',
    examples: [
      `finality test log redis://127.0.0.1:7000 --start-cmd 'redis-server --port 7000 --dir "$FINALITY_DATA_DIR"'`,
    ],
  },
  saga: {
    about: 'a saga orchestrator or workflow engine, behind an adapter',
    page: 'extras/sagas/orchestrator-contract.md',
    examples: ['finality test saga builtin:reference+newKeyEachTime    # an orchestrator of sagas that pays twice'],
  },
  agent: {
    about: 'an A2A agent, by its URL',
    page: 'extras/a2a/a2a.md',
    examples: [
      'finality test agent builtin:reference    # the A2A agent of examples/a2a',
      'finality test agent http://127.0.0.1:4100 --yes-sandbox --order "Order 100 screws" --probe ./look.py',
    ],
  },
  delegator: {
    about: 'a program that hands tasks to A2A agents, behind an adapter',
    page: 'extras/a2a/delegator-contract.md',
    examples: ['finality test delegator builtin:reference    # and the delegator'],
  },
};

const EXIT_CODES = `Exit codes: 0 every clause that applies is kept; 1 one is broken; 2 something was not judged; 3 the target or its adapter could
not be used; 64 usage; 70 our own fault; 130 interrupted (Ctrl-C prints what was done so far).`;

const roleLines = (areExtras: boolean): string =>
  Object.entries(ROLES)
    .filter(([name]) => isSinkOrHooksRole(name) !== areExtras && testerNamed(name) !== undefined)
    .map(([name, { about }]) => `  ${name.padEnd(13)}${about}`)
    .join('\n');

const overview = (): string => `
The options above are those of a sink and of hooks. \`finality test ROLE --help\` has those of another role, with examples.

Roles:
${roleLines(false)}
Roles of the extras:
${roleLines(true)}

${EXIT_CODES}

Examples:
  finality init python                                          # writes sink.py, to start from
  finality test sink stdio:"python3 sink.py"                    # every case, then generated schedules
  finality test sink stdio:"python3 sink.py" --case timer-log-empty
  finality test sink builtin:reference+releasesByTimer          # a sink that is wrong in one way
  finality test sink builtin:reference --runs 200 --seed mine

With your own files:
  finality test sink hooks:"python3 hooks.py"                   # after finality init hooks python
  finality test sink hooks:"python3 hooks.py" --case short      # the short run of hooks, for daily work
  finality test sink stdio:"python3 sink.py" --schedule .finality/failures/sink-0a1b2c3d4e.json
  finality test sink stdio:"java -jar sink.jar" --probe "python3 look_at_the_bank.py"
  finality test sink http://127.0.0.1:8080/rpc --yes-sandbox --start-cmd ./up.sh --kill-cmd ./down.sh`;

const helpOfRole = ({ about, page, examples = [] }: RoleHelp): string => `
This tests ${about}.
See docs/${page}.

${EXIT_CODES}

Examples:
${examples.map((line) => `  ${line}`).join('\n')}`;

export const EFFECTS_HELP = `
The target is a file that says how to start your unmodified program, and which requests have an effect. This one is for a
REST service that takes POST /payments and charges at a bank, which the harness mocks:

  { "format": "composite-finality/effects", "version": 3,
    "services": {
      "shop": { "run": "node server.js", "port": "env:PORT" },
      "bank": { "env": "BANK_URL", "key": "header:Idempotency-Key" } },
    "key": "header:Idempotency-Key",
    "effects": {
      "pay": { "do": { "call": "POST /payments", "body": { "order": "{order}", "amount": 900 } } },
      "charge": { "at": "bank", "do": "POST /charges" } } }

docs/extras/effects/applications.md explains it, and has files for a script, an MCP server and a workflow. \`finality learn\` drafts the
file of a script, and that of a server from a HAR file, an OpenAPI document or your own test.

Exit codes: 0 passed; 1 a fault did harm; 2 something was not judged; 3 the program could not be used; 64 usage; 65 a bad file.

Examples:
  finality test effects my.effects.json --depth 1    # single faults only
  finality test effects my.effects.json --time-budget 5m --html report.html`;

const PARTY_HELP = `
The target implements one role of a system that is written with defineSystem. The harness is every other party, the network and
the clock. It takes the program through each two successive steps of that role, and then through --runs seeded longer paths
(default: 20). At each event it compares messages, timers, promises and state with the model's. See docs/extras/own-models/model-to-code.md, and
docs/extras/own-models/party-contract.md for the wire.

Exit codes: 0 it follows its model; 1 a reaction differs, or is missing; 2 something was not judged; 3 the program could not be
used; 64 usage; 65 a bad file.

Examples:
  finality init party python --system payment.ts --as bank      # writes bank.py, to start from
  finality test party stdio:"python3 bank.py" --system payment.ts --as bank
  finality test party module:./bank.mjs --system payment.ts --as bank --runs 200`;

const SINK_HELP = `
A target is hooks:"COMMAND" or hooks:FILE for four hooks behind our kit. For a
whole sink it is stdio:"COMMAND", http://…, module:FILE or builtin:reference.
docs/guides/vendor.md is a tutorial. \`finality test --help\` has more options.

Exit codes: 0 passed; 1 a rule is broken; 2 something was not judged; 3 the
target could not be used; 64 usage; 130 interrupted.

Examples:
  finality init hooks typescript --module                # then: npx vitest run
  finality init hooks python                             # writes hooks.py
  finality test sink hooks:"python3 hooks.py"
  finality test sink hooks:"python3 hooks.py" --case short   # for daily work
  finality test sink builtin:reference+releasesByTimer   # a sink with one bug`;

/** The help of a sink is the first that a vendor reads, so it has only these options, and fits on two screens. */
const USUAL_FOR_SINKS =
  /^(case|failFast|acceptWarnings|level|powerLoss|runs|seed|searchOnly|yesSandbox|sources|verbose|html)$/;

export const isSinkOrHooksRole = (role: string | undefined): boolean => role === 'sink' || role === 'hooks';

const SEARCH_OPTIONS = /^(runs|depth|seed|searchOnly|schedule|corpus|maxFailures|timeBudget)$/;

/** A role with a contract refuses some options whatever its target is. A role without a `generator` of schedules has no search. */
function isRefusedBy(role: Role, option: Option): boolean {
  if (option.long === '--workflow') return role.name !== 'saga';
  if (SEARCH_OPTIONS.test(option.attributeName())) return role.generator === undefined;
  return refusesFlag(role, option.long);
}

/** Without a role, the help has all options of a sink. A *tester* runs the tests of one role, and `acceptsOption` the options that it has a use for. */
export function isShownInHelp(role: string | undefined, option: Option): boolean {
  if (isSinkOrHooksRole(role)) return USUAL_FOR_SINKS.test(option.attributeName());
  const tester = testerNamed(role) ?? defaultTester();
  const withContract = roleNamed(tester.name);
  const isRefused = withContract !== undefined && isRefusedBy(withContract, option);
  return tester.acceptsOption(option.attributeName()) && !isRefused;
}

export function helpFor(role = ''): string {
  if (isSinkOrHooksRole(role)) return SINK_HELP;
  if (role === 'effects') return EFFECTS_HELP;
  if (role === 'party') return PARTY_HELP;
  const own = Object.hasOwn(ROLES, role) ? ROLES[role] : undefined;
  return own === undefined ? overview() : helpOfRole(own);
}
