/** A real broker with a port before it, as a run would give it to a program. A test decides what happens to each message. */
import { mkdtempSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect } from 'vitest';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { removeFolder } from '../../../../conformance/io/launch/janitor.ts';
import type { Broker, BrokerMessage } from '../../../../extras/effects/brokers/broker.ts';
import { newBroker } from '../../../../extras/effects/brokers/index.ts';
import { containedNetwork, machineNetwork, type SandboxNetwork } from '../../../../extras/effects/sandbox/network.ts';

type Deal = (message: BrokerMessage) => Promise<void>;

export interface Fixture {
  broker: Broker;
  /** On this machine's loopback, wherever the broker runs. */
  port: number;
  /** A line for each message of this test, such as "deliver orders again". */
  readonly seen: string[];
  /** The names that the broker has looked up in a contained network. */
  readonly lookups: string[];
  /** Deals with the next message that has this verb. All others are sent. */
  atNext(verb: string, deal: Deal): Promise<void>;
}

export interface Options {
  readonly isContained?: boolean;
  readonly clock?: object;
}

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'brokers-'));
  afterAll(() => removeFolder(folder));
  return folder;
}

/** One broker for all tests of a file or a group. It is cleared before each. */
export function brokerFixture(kind: 'rabbitmq' | 'nats', { isContained, clock }: Options = {}): Fixture {
  const parent = temporaryFolder();
  const planned = new Map<string, Deal>();
  const closers: (() => unknown)[] = [];
  const fixture = {
    seen: [] as string[],
    lookups: [] as string[],
    atNext: (verb, deal) =>
      new Promise((resolve, reject) => planned.set(verb, (message) => deal(message).then(resolve, reject))),
  } as Fixture;
  const deal: Deal = (message) => {
    const { verb, subject, isRedelivery } = message;
    fixture.seen.push(`${verb} ${subject}${isRedelivery ? ' again' : ''}`);
    const plan = planned.get(verb);
    planned.delete(verb);
    return plan?.(message) ?? message.send(true);
  };
  const newNetwork = async (): Promise<SandboxNetwork> => {
    const lookedUp = (name: string) => void fixture.lookups.push(name);
    return isContained ? containedNetwork({ folder: parent, hosts: [], sockets: [], lookedUp }) : machineNetwork();
  };
  beforeAll(async () => {
    const network = await newNetwork();
    const broker = newBroker(kind, { parent, network, clock });
    const front = await machineNetwork().listen(0);
    front.on('connection', (near) => void broker.pass(near, deal));
    closers.push(
      () => front.close(),
      () => broker.close(),
      () => network.close(),
    );
    Object.assign(fixture, { broker, port: (front.address() as AddressInfo).port });
    await broker.start();
  });
  beforeEach(async () => {
    await fixture.broker.clear();
    planned.clear();
    fixture.seen.length = 0;
  });
  afterAll(async () => {
    for (const close of closers) await close();
  });
  return fixture;
}

/** Only what hangs takes so long. */
const HANGING_MS = 120_000;

export async function until(isSo: () => boolean | Promise<boolean>): Promise<void> {
  expect(await waitUntil(async () => isSo(), HANGING_MS), String(isSo)).toBe(true);
}

/** The fault `request-lost`. */
export const lose: Deal = async ({ cut }) => cut();

/** The fault `reply-lost`. */
export const loseReply: Deal = async ({ send, cut }) => {
  await send(false);
  cut();
};
