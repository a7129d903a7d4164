/** The programs of examples/connections, right and wrong, on their real servers. */
import { beforeAll, describe, expect, test } from 'vitest';
import { searchTest, sizeOf } from '../../search.ts';
import { installIn } from '../examples.ts';
import { CAN_CONTAIN, failedIn, tester } from '../tested.ts';
import { example } from './files.ts';
import { CONNECTIONS, servers } from './servers.ts';

const { tested } = tester();
const { rabbitmq, mongodb, bus } = servers();
beforeAll(() => installIn(CONNECTIONS));

const PROGRAMS = [
  { name: 'outbox', usualPort: 5672, start: rabbitmq, fault: 'request-lost', rule: 'EFFECT-ACK.event' },
  { name: 'seats', usualPort: 27_017, start: mongodb, fault: 'rival', rule: 'EFFECT-OVERSOLD.book' },
  { name: 'publish', usualPort: 50_051, start: bus, fault: 'reply-lost', rule: 'SAGA-DOUBLE.message' },
];

/** The right outbox takes minutes. ports.full.test.ts has a right outbox that `.ci/full` runs. */
const isSlowIfRight = (name: string) => name === 'outbox';

describe.skipIf(!CAN_CONTAIN).each(PROGRAMS)('$name', ({ name, usualPort, start, fault, rule }) => {
  const ports = {};
  beforeAll(async () => void Object.assign(ports, { [usualPort]: await start() }));

  test(`fails under ${fault} if it is wrong`, async () => {
    const wrong = await tested(example(`connections/${name}`, 'wrong', ports), { only: fault, failFast: true });
    expect(failedIn(wrong.result), wrong.text).toEqual([rule]);
  });

  const testIfRight = isSlowIfRight(name) ? searchTest : test;
  testIfRight('passes if it is right', async () => {
    const faults = sizeOf({ sample: { only: fault }, whole: {} });
    const right = await tested(example(`connections/${name}`, 'right', ports), faults);
    expect(right.exitCode, right.text).toBe(0);
    expect(right.result.unseen?.join()).not.toContain('none was injected');
  });
});
