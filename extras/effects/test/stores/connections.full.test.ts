/** The programs of examples/connections, right and wrong, on their real servers. */
import { beforeAll, describe, expect, test } from 'vitest';
import { installIn } from '../../../../test/installed.ts';
import { sizeOf } from '../../../../test/search.ts';
import { CAN_CONTAIN, failedIn, tester } from '../tested.ts';
import { example } from './files.ts';
import { CONNECTIONS, servers } from './servers.ts';

const { tested } = tester();
const { rabbitmq, mongodb, bus } = servers();
beforeAll(() => installIn(CONNECTIONS));

describe.skipIf(!CAN_CONTAIN).each([
  ['outbox', 5672, rabbitmq, 'request-lost', 'EFFECT-ACK.event'],
  ['seats', 27_017, mongodb, 'rival', 'EFFECT-OVERSOLD.book'],
  ['publish', 50_051, bus, 'reply-lost', 'SAGA-DOUBLE.message'],
])('%s', (name, usualPort, start, fault, rule) => {
  test(`fails under ${fault} if it is wrong, and passes otherwise`, async () => {
    const ports = { [usualPort]: await start() };
    const wrong = await tested(example(`connections/${name}`, 'wrong', ports), { only: fault, failFast: true });
    expect(failedIn(wrong.result), wrong.text).toEqual([rule]);
    const faults = sizeOf({ sample: { only: fault }, whole: {} });
    const right = await tested(example(`connections/${name}`, 'right', ports), faults);
    expect(right.exitCode, right.text).toBe(0);
    expect(right.result.unseen?.join()).not.toContain('none was injected');
  });
});
