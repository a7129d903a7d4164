/**
 * Lists the files that `npm run stryker` mutates, which are those of the README's table "Where the core is", each with the quick tests that state its rules.
 * The keys are the names on the command line. Tests of digests and golden files are left out, since they notice every edit and say nothing about it.
 */
export interface Part {
  readonly source: string;
  /** These files may use only `describe`, `test`, `it` and `expect` of Vitest, and no test may be asynchronous. */
  readonly tests: readonly string[];
}

export const PARTS: Readonly<Record<string, Part>> = {
  t1: { source: 'properties/composite/t1.ts', tests: ['test/properties/composite/t1.test.ts'] },
  t2: { source: 'properties/composite/t2.ts', tests: ['test/properties/composite/t2.test.ts'] },
  timeout: {
    source: 'properties/composite/no-timeout-release.ts',
    tests: ['test/properties/composite/no-timeout-release.test.ts'],
  },
  release: { source: 'properties/delegation/release.ts', tests: ['test/properties/delegation/release.test.ts'] },
  log: { source: 'model/composite/decision-log.ts', tests: ['test/model/composite/decision-log.test.ts'] },
  child: {
    source: 'model/composite/child.ts',
    tests: ['test/model/composite/child-ends.test.ts', 'test/model/composite/child.test.ts'],
  },
  head: { source: 'model/composite/coordinator-head.ts', tests: ['test/model/composite/coordinator-head.test.ts'] },
  leg: { source: 'model/composite/coordinator-leg.ts', tests: ['test/model/composite/coordinator-leg.test.ts'] },
  delegator: { source: 'model/delegation/delegator.ts', tests: ['test/model/delegation/delegator.test.ts'] },
  simulator: {
    source: 'sims/systems/composite/simulated/simulator.ts',
    tests: ['test/sims/systems/composite/simulated/loop.test.ts'],
  },
  prover: {
    source: 'runs/authors/verification/proof.ts',
    tests: ['package/test/runs/authors/verification/proof.test.ts'],
  },
};
