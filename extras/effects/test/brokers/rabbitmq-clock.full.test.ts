/** RabbitMQ on the virtual clock, with programs on three clients. */
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { Followers } from '../../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { DAY, MINUTE } from '../../../../conformance/harness/effects-file/lengths.ts';
import { Process } from '../../../../conformance/io/launch/process.ts';
import { ordersChannel, purgedCount } from './amqp-client.ts';
import { brokerFixture, lose, loseReply, temporaryFolder, until } from './fixture.ts';

const clock = new SharedClock(temporaryFolder());
const followers = new Followers(clock);
const fixture = brokerFixture('rabbitmq', { clock: clock.environment });
const BODY = Buffer.from('paid');

beforeAll(() => void followers.brokers.push(fixture.broker));
afterAll(() => followers.close());

async function pass(ms: number): Promise<void> {
  await followers.rest(() => false);
  clock.advance(ms);
  fixture.broker.noticeJump(ms);
  await followers.rest(() => false);
}

function started(command: string): Process {
  const program = new Process({
    command: `${command} ${fixture.port}`,
    kind: 'program',
    cwd: fileURLToPath(new URL('programs', import.meta.url)),
    env: { ...process.env, ...clock.environment },
  });
  onTestFinished(() => program.kill());
  return program;
}

test('its timers are left alone until a message has a lifetime', async () => {
  const channel = await ordersChannel(fixture);
  await channel.assertQueue('delayed', { deadLetterExchange: '', deadLetterRoutingKey: 'orders' });
  const passMinutes = async (count: number) => {
    for (let minute = 0; minute < count; minute++) await pass(MINUTE);
  };
  await passMinutes(6);
  expect(fixture.broker.timers).toBe('idle');
  channel.sendToQueue('delayed', BODY, { expiration: 10 * MINUTE });
  await channel.checkQueue('delayed');
  await passMinutes(11);
  expect([fixture.broker.timers, await purgedCount(fixture)]).toEqual(['published', 1]);
});

test('a message expires after a jump, and the broker is a store that follows the clock', async () => {
  const channel = await ordersChannel(fixture);
  await channel.assertQueue('waiting', {
    messageTtl: 10 * MINUTE,
    deadLetterExchange: '',
    deadLetterRoutingKey: 'orders',
  });
  channel.sendToQueue('waiting', BODY);
  await channel.checkQueue('waiting');
  await pass(5 * MINUTE);
  expect(await purgedCount(fixture)).toBe(0);
  await pass(6 * MINUTE);
  expect(await purgedCount(fixture)).toBe(1);
  expect([followers.whyNot, followers.timers]).toEqual([undefined, []]);
});

test.each(['python3 clients.py pika', 'python3 clients.py kombu', 'node consumer.mjs'])(
  'the connection of "%s" outlives jumps while a delivery is held',
  async (command) => {
    const consumer = started(command);
    await until(() => consumer.output.stdout === 'ready\n' || consumer.exit !== undefined);
    const held = fixture.atNext('deliver', async ({ send }) => {
      for (const ms of [...Array(10).fill(3 * MINUTE), DAY]) await pass(ms);
      await send(true);
    });
    (await ordersChannel(fixture)).sendToQueue('orders', BODY);
    await Promise.race([held, consumer.exited]);
    await pass(MINUTE);
    expect(consumer.output).toEqual({ stdout: 'ready\npaid\n', stderr: '' });
    expect([consumer.exit, followers.whyNot]).toEqual([undefined, undefined]);
  },
);

test.each([
  ['is lost', lose, 0],
  ['loses its reply', loseReply, 1],
])('a commit is a publication that %s', async (_, deal, count) => {
  void fixture.atNext('commit', deal);
  expect((await started('python3 clients.py commit').exited).code).toBe(1);
  expect([await purgedCount(fixture), fixture.seen]).toEqual([count, ['publish orders', 'commit orders']]);
});

test('what a program has published just before its death arrives', async () => {
  const program = started('python3 clients.py die');
  await fixture.atNext('publish', ({ send }) => program.exited.then(() => send(true)));
  const channel = await ordersChannel(fixture);
  await until(async () => (await channel.checkQueue('orders')).messageCount === 200);
});

test('it starts again on a clock that is far ahead', async () => {
  await pass(60 * DAY);
  await ordersChannel(fixture);
  await fixture.broker.restart();
  await pass(MINUTE);
  expect([await purgedCount(fixture), followers.whyNot]).toEqual([0, undefined]);
});
