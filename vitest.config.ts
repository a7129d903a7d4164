import { configDefaults, defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Real processes and services, every fault, every mutation, every schedule: minutes each. `npm run test:slow` runs them,
 * and so does `.ci/run`. They run in this order: the longest first, or one worker would be left alone with one of them.
 */
const SLOW = [
  'test/sims/conformance/right-designs.test.ts',
  'test/pipelines/pipelines.test.ts',
  'test/sims/conformance/zoo.test.ts',
  'test/pages.test.ts',
  'test/drafts/designs.test.ts',
  'test/sims/conformance/saga/zoo.test.ts',
  'test/sims/conformance/independent-programs.test.ts',
  'test/examples/drafts.test.ts',
  'test/sims/conformance/saga/engines.test.ts',
  'test/bin/commands/verify.test.ts',
  'test/sims/conformance/log/stores.test.ts',
  'test/html/pages.test.ts',
  'test/sims/systems/saga/verification.test.ts',
  'test/sims/run/campaign.test.ts',
  'test/bin/commands/tasks.test.ts',
  'test/bin/commands/test-log.test.ts',
  'test/action.test.ts',
  'test/bin/queue/queue.test.ts',
  'test/bin/commands/compare.test.ts',
  'test/bin/commands/draft.test.ts',
  'test/examples/a2a/agent.test.ts',
  'test/examples/a2a/delegator.test.ts',
  'test/examples/a2a/sdk-agent.test.ts',
  'test/sims/authors/field-cases.test.ts',
  'test/bin/commands/gate.test.ts',
  'test/bin/commands/kill-and-merge.test.ts',
  'test/sims/conformance/agent/earlier-a2a.test.ts',
  'test/sims/conformance/agent/card-key.test.ts',
  'test/sims/conformance/agent/cases.test.ts',
  'test/sims/conformance/agent/hostile-agents.test.ts',
  'test/sims/conformance/agent/right-agents.test.ts',
  'test/sims/conformance/delegator/reference.test.ts',
  'test/sims/conformance/delegator/hostile-delegators.test.ts',
  'test/sims/conformance/endings.test.ts',
  'test/sims/conformance/hostile-targets.test.ts',
  'test/sims/conformance/incarnations.test.ts',
  'test/sims/conformance/probe.test.ts',
  'test/sims/conformance/saga/starters.test.ts',
  'test/sims/conformance/starters.test.ts',
  'test/sims/conformance/transports.test.ts',
  'test/sims/systems/composite/explored/assembly.test.ts',
  'test/sims/systems/composite/explored/small-closure.test.ts',
  'test/sims/systems/composite/mitigation.test.ts',
  'test/sims/systems/delegation/explorer.test.ts',
  'test/sims/authors/defects.test.ts',
  'test/sims/conformance/extreme-claims.test.ts',
  'test/sims/conformance/independent.test.ts',
  'test/sims/explorer/dead-messages.test.ts',
  'test/sims/explorer/reductions.test.ts',
  'test/sims/explorer/counterexample.test.ts',
  'test/sims/explorer/liveness.test.ts',
  'test/sims/systems/composite/explored/mutants.test.ts',
  'test/sims/explorer/two-composites.test.ts',
  'test/sims/authors/delegation-omissions.test.ts',
  'test/sims/systems/composite/simulator/trace.test.ts',
  'test/sims/systems/composite/many-children.test.ts',
  'test/sims/systems/delegation/mutants.test.ts',
  'test/model/composite/mutations.test.ts',
  'test/model/composite/child-paths.test.ts',
  'test/scripts/check-expected.test.ts',
  'test/sims/traces/trace-timelines.test.ts',
  'test/sims/traces/ways-of-writing.test.ts',
  'test/sims/conformance/random.test.ts',
  'test/sims/authors/compared-runs.test.ts',
  'test/bin/commands/saga.test.ts',
  'test/bin/commands/sim.test.ts',
  'test/bin/hostile-input.test.ts',
  'test/your-own-protocol.test.ts',
  'test/html/explore.test.ts',
  'test/html/sample-runs.test.ts',
  'test/html/browser.test.ts',
  'test/html/recovery.test.ts',
  'test/sims/systems/saga/mutants.test.ts',
  'test/sims/recovery/killed-orchestrator.test.ts',
];
const areSlowAsked = process.env.TESTS === 'slow';

class AsListed extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const placeOf = ({ moduleId }: TestSpecification) => SLOW.findIndex((name) => moduleId.endsWith(name));
    return files.toSorted((a, b) => placeOf(a) - placeOf(b));
  }
}

export default defineConfig({
  /** As in tsconfig.json. */
  resolve: { alias: { 'composite-finality/a2a': new URL('model/delegation/extension.ts', import.meta.url).pathname } },
  test: {
    include: areSlowAsked ? SLOW : ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, ...(areSlowAsked ? [] : SLOW)],
    setupFiles: ['test/setup.ts'],
    ...(areSlowAsked ? { sequence: { sequencer: AsListed } } : {}),
    /** Only for what hangs: a busy machine is no failure. */
    testTimeout: 600_000,
    hookTimeout: 600_000,
    /** Nothing of ours has state of its own, and loading everything anew for every file takes a fifth of the time. */
    isolate: false,
    maxWorkers: 2,
    /** The A2A SDK prints each card that it refuses. */
    silent: 'passed-only',
    coverage: { include: ['model/**', 'properties/**', 'sims/**', 'reports/**', 'bin/**'] },
  },
});
