/** Every model-written fault is caught, by the case that has been seen to catch it, on a labelled clause. */
import { describe, expect, test } from 'vitest';
import { KNOWN } from '../../known.ts';
import { isLeftOut } from '../left-out.ts';
import { BATCHES, caughtBy, faultsOf, faultySink, names } from './model-written-sinks.ts';
import { replayCase } from './suite.ts';

const caught = caughtBy();

describe.each(BATCHES)('sink/%s', KNOWN, (batch) => {
  const faults = faultsOf(batch).filter(({ name }) => !isLeftOut(`sink/${batch}`, name));

  test.each(faults.map((fault) => [fault.name, fault] as const))('%s', async (name, fault) => {
    const id = caught[batch]?.[name];
    if (id === undefined) expect.fail(`no case is known to catch it: ${fault.wrong}`);
    const found = await replayCase(await faultySink(batch, name), id);
    expect(found?.verdict, fault.wrong).toEqual({ verdict: 'failed' });
    expect(found !== undefined && names(fault, found), 'on a labelled clause').toBe(true);
  });
});
