import { expect, test } from 'vitest';
import { ReplicaBalancer, type Sender } from '../../../../conformance/hooks/provider/balancer.ts';
import type { Order } from '../../../../conformance/hooks/record/facts.ts';

const newBalancer = (): ReplicaBalancer => new ReplicaBalancer(() => ['http://127.0.0.1:1', 'http://127.0.0.1:2']);
const newOrder = (): Order => ({ name: 'key', phase: 'new' }) as Order;
const portFor = (balancer: ReplicaBalancer, sender: Sender): Promise<string> =>
  balancer.route(sender, async ({ port }) => port);

test('the calls of an order alternate, also if calls of another order come between', async () => {
  const [balancer, one, other] = [newBalancer(), newOrder(), newOrder()];
  const ports: string[] = [];
  for (const order of [one, other, one, other]) ports.push(await portFor(balancer, { order }));
  expect(ports).toEqual(['1', '2', '2', '1']);
});

test('the requests of a call stay at one replica, unless they are concurrent', async () => {
  const [balancer, call] = [newBalancer(), { order: newOrder() }];
  expect([await portFor(balancer, call), await portFor(balancer, call)]).toEqual(['1', '1']);
  expect(await Promise.all([portFor(balancer, call), portFor(balancer, call)])).toEqual(['1', '2']);
});
