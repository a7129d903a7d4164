/** Every model-written fault is caught, by the case that has been seen to catch it, on a labelled clause. */
import { describe, expect, test } from 'vitest';
import { SINK } from '../../../conformance/sink/role.ts';
import { inProcessTarget } from '../../../harness/process/targets/in-process.ts';
import { runSuite } from '../../../harness/runner/suite.ts';
import { isLeftOut } from '../left-out.ts';
import { BATCHES, caughtBy, faultsOf, faultySink, names } from './model-written-sinks.ts';

const caught = caughtBy();
const known = new Map();

describe.each(BATCHES)('a sink of the batch %s', (batch) => {
  const faults = faultsOf(batch).filter(({ name }) => !isLeftOut(`sink/${batch}`, name));

  test.each(faults.map((fault) => [fault.name, fault] as const))('%s', async (name, fault) => {
    const id = caught[batch]?.[name];
    if (id === undefined) expect.fail(`no case is known to catch it: ${fault.wrong}`);
    let folders = 0;
    const { cases } = await runSuite(SINK, {
      target: inProcessTarget(name, await faultySink(batch, name)),
      version: 'test',
      known,
      patienceMs: 5_000,
      level: 'MUST',
      /** The first case shows that the sink answers at all. */
      only: ['good-handle-is-prepared', id],
      dataDir: () => `memory-${++folders}`,
    });
    const found = cases.find((each) => each.id === id);
    expect(found?.verdict, fault.wrong).toEqual({ verdict: 'failed' });
    expect(found !== undefined && names(fault, found), 'on a labelled clause').toBe(true);
  });
});
