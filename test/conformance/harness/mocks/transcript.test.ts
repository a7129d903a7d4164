import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { MockFault } from '../../../../conformance/harness/mocks/mock.ts';
import { type Resource, remainingAmountOf } from '../../../../conformance/harness/mocks/resource.ts';
import { PROVIDER_FAULTS } from '../../../../conformance/harness/search/faults.ts';
import { mock } from './mock.ts';

const PAY = {
  prepare: 'POST /payments',
  commit: 'POST /payments/:id/capture',
  abort: 'POST /payments/:id/void',
  undo: 'POST /refunds',
  read: 'GET /payments/:id',
  amount: 'amount',
  same: 'order',
};

const REQUEST_STEP = /^([A-Z]+ \S+)(?: (\S+=\S+))?(?:; key (\S+))?(?:; fault (\S+))?$/;

function faultNamed(name: string | undefined): MockFault {
  if (name === undefined || name === 'refused') return name;
  return PROVIDER_FAULTS.find((quirk) => quirk === name) ?? expect.unreachable(`There is no fault "${name}".`);
}

function textOf(resource: Resource): string {
  const { id, state, substate } = resource;
  const amount = state === 'held' || state === 'applied' ? ` ${remainingAmountOf(resource)}` : '';
  return `${id} ${state}${amount}${substate === undefined ? '' : ` (${substate})`}`;
}

test('the transcript shows what the mock responds, and what its ledger has', async () => {
  const webhooks: string[] = [];
  const newProvider = () => mock(PAY, undefined, ({ kind }) => webhooks.push(`pay.${kind}`));
  let ask = newProvider();
  const replayed: string[] = [];
  for (const line of readFileSync(new URL('transcript.txt', import.meta.url), 'utf8').split('\n')) {
    if (line.startsWith('    ')) continue;
    replayed.push(line);
    if (line === '> new provider') ask = newProvider();
    else if (line.startsWith('> ')) {
      const [, route = '', form, key, fault] = REQUEST_STEP.exec(line.slice(2)) ?? expect.unreachable(line);
      const [status, changes, body] = await ask(route, form, key, faultNamed(fault));
      const ledger = ask.ledger.resources.map(textOf).join(', ') || 'empty';
      const events = webhooks.splice(0).join(', ') || 'none';
      replayed.push(`    ${status} ${JSON.stringify(body)}`);
      replayed.push(`    ledger: ${ledger}; change: ${changes || 'none'}; event: ${events}`);
    }
  }
  await expect(replayed.join('\n')).toMatchFileSnapshot('transcript.txt');
});
