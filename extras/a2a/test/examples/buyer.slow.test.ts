/** The two clients on the official SDK, before the preset a2a. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { fullTest } from '../../../../test/level.ts';
import { sizeOf } from '../../../../test/search.ts';
import { exampleInVersion2 } from '../../../effects/test/examples.ts';
import { failedIn, only, reasonIn, tester } from '../../../effects/test/tested.ts';

const cwd = fileURLToPath(new URL('../../../../examples/a2a/buyer', import.meta.url));
const written = readFileSync(`${cwd}/buyer.effects.yaml`, 'utf8');
const { tested } = tester();
const buyer = (CLIENT: string) => ({ ...parse(written), cwd, passEnv: [], env: { CLIENT } });

it.each(['task-stalls', 'falls-silent'] as const)(
  'under %s the client that frees its budget leaves an order',
  async (fault) => {
    const { result, text } = await tested({ ...buyer('trusting'), ...only(fault) });
    expect(failedIn(result), text).toEqual(['SAGA-LEAK.order']);
    expect(reasonIn(result, 'SAGA-LEAK.order'), text).toBe('left/task-canceled');
  },
);

it('the client that keeps it holds', async () => {
  const faults = sizeOf({ sample: only('task-stalls', 'falls-silent'), whole: {} });
  const { exitCode, text } = await tested({ ...buyer('careful'), ...faults });
  expect(exitCode, text).toBe(0);
  expect(text).not.toContain('never canceled');
});

fullTest('version 2 of the file finds the same', async () => {
  const { result, text } = await tested({ ...exampleInVersion2('a2a/buyer/buyer'), ...only('task-stalls') });
  expect(failedIn(result), text).toEqual(['SAGA-LEAK.order']);
});
