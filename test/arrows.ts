/** The floors of the repository and the direction of imports, which the tidy test enforces. */

const ENGINES = ['model', 'properties', 'sims'];
const FIRST_FLOOR = [...ENGINES, 'reports'];

/** What runs in production imports these, and nothing of the harness. */
const BELOW_PRODUCTION = ['model', 'conformance/io', 'conformance/kit'];
/** What the suite of a role may import. */
const BELOW_SUITES = [...ENGINES, 'conformance/io', 'conformance/kit', 'conformance/harness'];
const CORE = [...FIRST_FLOOR, ...BELOW_SUITES, 'conformance/sink', 'conformance/hooks'];

/** An extra imports no other extra, except that `incidents/` reads the traces of sagas and of own models. */
const ARROWS_OF_EXTRAS: Readonly<Record<string, readonly string[]>> = {
  'extras/a2a': BELOW_SUITES,
  'extras/effects': BELOW_SUITES,
  'extras/incidents': [...FIRST_FLOOR, 'extras/sagas', 'extras/own-models'],
  'extras/own-models': BELOW_SUITES,
  'extras/production': BELOW_PRODUCTION,
  'extras/production/conformance': [...BELOW_SUITES, 'extras/production'],
  'extras/sagas': BELOW_SUITES,
  'extras/spin': ENGINES,
};

const WHOLE_CORE = [...CORE, 'runs', 'bin', 'index.ts'];

/** The further extras that the library and the commands of an extra use. `check` reads the logs of parties, and `export` reads traces. */
const USED_BY_ADAPTERS: Readonly<Record<string, readonly string[]>> = {
  a2a: [],
  campaigns: [],
  effects: [],
  incidents: ['extras/sagas', 'extras/own-models/library'],
  'own-models': ['extras/incidents/library'],
  production: ['extras/production/conformance'],
  sagas: [],
  spin: ['extras/incidents'],
};

export const EXTRAS: readonly string[] = Object.keys(USED_BY_ADAPTERS);

/** An extra's *adapters* join it to the core's library and command, so they lie above both. */
const ADAPTERS = ['library', 'commands', 'model-part.ts', 'part.ts'];

const ARROWS_OF_ADAPTERS: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  Object.entries(USED_BY_ADAPTERS).flatMap(([extra, used]) =>
    ADAPTERS.map((adapter, index) => [
      `extras/${extra}/${adapter}`,
      [
        ...(adapter === 'library' ? [...CORE, 'runs'] : WHOLE_CORE),
        `extras/${extra}`,
        ...ADAPTERS.slice(0, index).map((lower) => `extras/${extra}/${lower}`),
        ...used,
      ],
    ]),
  ),
);

const PRODUCT = [...WHOLE_CORE, ...Object.keys(ARROWS_OF_EXTRAS), ...Object.keys(ARROWS_OF_ADAPTERS), 'package'];
const TESTS = ['test', 'package/test', ...EXTRAS.map((extra) => `extras/${extra}/test`)];
const BESIDE_TESTS = ['checker', 'scripts', 'examples'];

/** The top folders of the product's source. */
export const SOURCE_FOLDERS: readonly string[] = [...FIRST_FLOOR, 'conformance', 'runs', 'bin', 'extras', 'package'];

/** Code that the rules do not read: users copy it, or a tool reads it. */
export const OUTSIDE_THE_RULES: RegExp = /^(examples\/|starters\/|vitest\.config\.ts$)/;

/** The layers, each with the layers that it may import besides itself. A file belongs to its innermost layer. */
export const ARROWS: Readonly<Record<string, readonly string[]>> = {
  /** It checks the proofs again, so it shares no code with them. */
  checker: [],
  model: [],
  properties: ['model'],
  sims: ['model', 'properties'],
  /** It sees only the types of results, for which the tidy test has a rule of its own. */
  reports: [],
  'conformance/io': ['model'],
  'conformance/kit': ['model', 'conformance/io'],
  'conformance/harness': [...ENGINES, 'conformance/io', 'conformance/kit'],
  'conformance/sink': BELOW_SUITES,
  'conformance/hooks': [...BELOW_SUITES, 'conformance/sink'],
  runs: CORE,
  'index.ts': [...CORE, 'runs'],
  bin: WHOLE_CORE,
  ...ARROWS_OF_EXTRAS,
  ...ARROWS_OF_ADAPTERS,
  package: PRODUCT,
  scripts: WHOLE_CORE,
  ...Object.fromEntries(TESTS.map((tests) => [tests, [...PRODUCT, ...TESTS, ...BESIDE_TESTS]])),
  test: [...WHOLE_CORE, ...BESIDE_TESTS],
  /** Generators and benchmarks run the programs and fixtures of the tests. No test imports them. */
  'scripts/generate': [...PRODUCT, 'scripts', 'examples', ...TESTS],
  bench: [...PRODUCT, 'scripts', 'examples', ...TESTS],
};

/** The innermost of these folders or files that has the path. */
export function innermostOf(folders: readonly string[], path: string): string | undefined {
  const around = folders.filter((folder) => path === folder || path.startsWith(`${folder}/`));
  return around.sort((a, b) => b.length - a.length)[0];
}

/** The layer of a file. Outside all layers, that is its top folder. */
export const layerOf = (path: string): string => innermostOf(Object.keys(ARROWS), path) ?? path.replace(/\/.*/, '');

/** The folders that may use XState: those in which machines are written. */
export const MACHINE_FOLDERS: readonly string[] = [
  'model',
  'extras/sagas/model',
  'extras/own-models/protocol/model',
  'conformance/hooks/order',
];

/** The code that starts processes, opens files or uses the network. All other code of the product is pure. */
const EDGES = [
  'checker',
  'conformance',
  'extras/a2a',
  'extras/effects',
  'extras/production',
  'extras/sagas/conformance',
  'extras/own-models/party/conformance',
  'runs',
  'bin',
  'index.ts',
  ...Object.keys(ARROWS_OF_ADAPTERS),
  'package',
  ...TESTS,
  'scripts',
  'bench',
];
/** These lie in `runs/` only because they are lists to which the extras add, or use those lists. */
const PURE_IN_RUNS = [
  'runs/authoring.ts',
  'runs/authors',
  'runs/kinds/definitions.ts',
  'runs/kinds/engines.ts',
  'runs/parts.ts',
  'runs/workers',
];

export const isPure = (path: string): boolean =>
  innermostOf(EDGES, path) === undefined || innermostOf(PURE_IN_RUNS, path) !== undefined;

const RUNNING = ['sims/system.ts', 'sims/run'];
const SEARCHING = [...RUNNING, 'sims/model-checker'];
const GENERIC_ENGINE = 'sims/generic';

/**
 * The engines and the systems that they run, each with those that it may import besides itself. A system is its own folder and its line in
 * `runs/kinds/engines.ts`, so no engine knows a system.
 */
export const ARROWS_OF_ENGINES: Readonly<Record<string, readonly string[]>> = {
  /** A new folder of `sims/` imports no other part until it has a line here. */
  sims: [],
  'sims/system.ts': ['sims/run'],
  'sims/run': ['sims/system.ts'],
  'sims/model-checker': RUNNING,
  'sims/prover': SEARCHING,
  'sims/composite': ['sims/run'],
  'sims/simulator': RUNNING,
  'sims/systems/composite': [...SEARCHING, 'sims/composite', 'sims/simulator', 'sims/prover'],
  'sims/systems/delegation': [...SEARCHING, 'sims/simulator', 'sims/prover'],
  [GENERIC_ENGINE]: SEARCHING,
  'sims/systems/open-composite': [
    ...SEARCHING,
    'sims/composite',
    'sims/prover',
    'sims/systems/composite',
    GENERIC_ENGINE,
  ],
  'extras/own-models/protocol': [...SEARCHING, 'sims/prover', GENERIC_ENGINE],
  'extras/own-models/party': [...SEARCHING, GENERIC_ENGINE],
  'extras/sagas/simulator': SEARCHING,
  'extras/sagas/system': [...SEARCHING, 'extras/sagas/simulator'],
  'extras/incidents/trace-checker': [],
  'extras/incidents/recovery': ['extras/incidents/trace-checker'],
};

/** The engine or system that a file belongs to, if any. */
export const engineOf = (path: string): string | undefined =>
  isPure(path) ? innermostOf(Object.keys(ARROWS_OF_ENGINES), path) : undefined;

/**
 * The subfolders of `conformance/hooks/`, from the lowest floor to the highest. Each may import those before it. The files at the top
 * of that folder stand above all of them.
 */
export const FLOORS_OF_HOOKS: readonly string[] = [
  'order',
  'record',
  'pause-points',
  'money',
  'histories',
  'stores',
  'provider',
  'time',
  'file',
  'setup',
  'fixture',
  'trial',
  'interruptions',
  'plan',
  'causes',
  'cases',
  'schedules',
].map((name) => `conformance/hooks/${name}`);
