/** The direction of imports, which the tidy test enforces. */

const CORE = ['model', 'properties', 'sims'];
const BELOW_HARNESS = [...CORE, 'io', 'kit'];
const BELOW_RUNS = [...BELOW_HARNESS, 'harness', 'effects', 'conformance', 'reports'];

/** The folders of the product's source. */
export const SOURCE_FOLDERS: readonly string[] = [...BELOW_RUNS, 'runs', 'bin'];

/** Which rooms a room may import values from, besides itself. */
export const ARROWS: Readonly<Record<string, readonly string[]>> = {
  model: [],
  properties: ['model'],
  sims: ['model', 'properties'],
  reports: [],
  io: ['model'],
  kit: ['model', 'io'],
  harness: BELOW_HARNESS,
  effects: [...BELOW_HARNESS, 'harness'],
  conformance: [...BELOW_HARNESS, 'harness', 'effects'],
  runs: [...BELOW_RUNS, 'index'],
  index: [...BELOW_RUNS, 'runs'],
  bin: [...SOURCE_FOLDERS, 'index'],
  scripts: [...SOURCE_FOLDERS, 'index'],
  test: [...SOURCE_FOLDERS, 'index', 'scripts', 'examples'],
  /** Generators and benchmarks run the programs and fixtures of the tests. No test imports them. */
  'scripts/generate': [...SOURCE_FOLDERS, 'index', 'scripts', 'examples', 'test'],
  bench: [...SOURCE_FOLDERS, 'index', 'scripts', 'examples', 'test'],
};

/**
 * The same inside `sims`: what a part of it may import, besides itself. A system is its own folder and its line in `systems/index.ts`, so no
 * system imports another one, and what runs, records and searches knows none of them.
 */
export const ARROWS_IN_SIMS: Readonly<Record<string, readonly string[]>> = {
  'system.ts': ['run'],
  run: ['system.ts'],
  'model-checker': ['system.ts', 'run'],
  prover: ['system.ts', 'run', 'model-checker'],
  'generic-engine': ['system.ts', 'run', 'model-checker'],
  composite: ['run'],
  simulator: ['system.ts', 'run'],
  'systems/composite': ['system.ts', 'run', 'composite', 'simulator', 'model-checker', 'generic-engine', 'prover'],
  'systems/delegation': ['system.ts', 'run', 'simulator', 'model-checker', 'prover'],
  'systems/protocol': ['system.ts', 'run', 'model-checker', 'generic-engine', 'prover'],
  timed: ['system.ts', 'run', 'model-checker'],
  'systems/saga': ['system.ts', 'run', 'model-checker', 'timed'],
  'systems/index.ts': [
    'system.ts',
    'run',
    'generic-engine',
    'systems/composite',
    'systems/delegation',
    'systems/protocol',
    'systems/saga',
  ],
  party: ['run', 'model-checker', 'generic-engine'],
  'trace-checker': [],
  recovery: ['trace-checker'],
  authors: [
    'prover',
    'system.ts',
    'run',
    'model-checker',
    'generic-engine',
    'composite',
    'systems/composite',
    'systems/delegation',
    'systems/protocol',
    'systems/saga',
    'workers',
  ],
  workers: ['system.ts', 'run', 'authors', 'composite', 'systems/index.ts', 'systems/composite'],
};

/** The part of `sims` that a file belongs to. */
export function partOfSims(path: string): string {
  const [, first = '', second = ''] = path.split('/');
  return first === 'systems' ? `${first}/${second}` : first;
}
