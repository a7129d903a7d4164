/** The direction of imports, which the tidy test enforces. */

/** Which rooms a room may import values from, besides itself. */
export const ARROWS: Readonly<Record<string, readonly string[]>> = {
  model: [],
  properties: ['model'],
  sims: ['model', 'properties'],
  io: ['model'],
  kit: ['model', 'io'],
  conformance: ['model', 'properties', 'sims', 'io', 'kit'],
  reports: [],
  runs: ['model', 'properties', 'sims', 'io', 'kit', 'conformance', 'reports', 'index'],
  bin: ['model', 'properties', 'sims', 'io', 'kit', 'conformance', 'reports', 'runs', 'index'],
  index: ['model', 'properties', 'sims', 'io', 'kit', 'conformance', 'reports', 'runs'],
  scripts: ['model', 'properties', 'sims', 'io', 'kit', 'conformance', 'reports', 'runs', 'bin', 'index'],
  test: [
    'model',
    'properties',
    'sims',
    'io',
    'kit',
    'conformance',
    'reports',
    'runs',
    'bin',
    'scripts',
    'index',
    'examples',
  ],
};

/**
 * The same inside `sims`: what a part of it may import, besides itself. A system is its own folder and its line in `systems/index.ts`, so no
 * system imports another one, and what runs, records and searches knows none of them.
 */
export const ARROWS_IN_SIMS: Readonly<Record<string, readonly string[]>> = {
  'system.ts': ['run'],
  run: ['system.ts'],
  explorer: ['system.ts', 'run'],
  proof: ['system.ts', 'run', 'explorer'],
  open: ['system.ts', 'run', 'explorer'],
  'systems/composite': ['system.ts', 'run', 'explorer', 'open', 'proof'],
  'systems/delegation': ['system.ts', 'run', 'explorer', 'proof'],
  'systems/protocol': ['system.ts', 'run', 'explorer', 'open', 'proof'],
  timed: ['system.ts', 'run', 'explorer'],
  'systems/saga': ['system.ts', 'run', 'explorer', 'timed'],
  'systems/index.ts': [
    'system.ts',
    'run',
    'open',
    'systems/composite',
    'systems/delegation',
    'systems/protocol',
    'systems/saga',
  ],
  party: ['run', 'open'],
  traces: [],
  recovery: ['traces'],
  authors: [
    'system.ts',
    'run',
    'explorer',
    'open',
    'systems/composite',
    'systems/delegation',
    'systems/protocol',
    'systems/saga',
    'workers',
  ],
  workers: ['system.ts', 'run', 'authors', 'systems/index.ts', 'systems/composite'],
};

/** The part of `sims` that a file belongs to. */
export function partOfSims(path: string): string {
  const [, first = '', second = ''] = path.split('/');
  return first === 'systems' ? `${first}/${second}` : first;
}
