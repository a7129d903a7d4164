/** What each exported arbitrary draws from a fixed seed. Users keep seeds to replay their failures. */
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import canonicalize from 'canonicalize';
import * as fc from 'fast-check';
import type * as entryPoint from '../../fast-check.ts';

export type Library = typeof entryPoint;

/** The documents of a release never change. */
const document = (name: string): string =>
  fileURLToPath(new URL(`../../../test/released/e59c3cc5/stored/documents/${name}`, import.meta.url));
const INVOICE = document('invoice-strict.composite.json');
const HOTEL = document('hotel.task.json');

/** The first word of a key is the name of the export. More words tell calls with other arguments apart. */
export const ARBITRARIES: Readonly<Record<string, (library: Library) => fc.Arbitrary<unknown>>> = {
  compositeModel: (library) => library.compositeModel(INVOICE).plans,
  compositeSchedules: (library) => library.compositeSchedules(INVOICE),
  hooksSchedules: (library) => library.hooksSchedules(),
  'hooksSchedules with a provider and a store': (library) =>
    library.hooksSchedules({ provider: { run: './service' }, database: { kind: 'redis' } }),
  'hooksSchedules with stores by name': (library) =>
    library.hooksSchedules({ database: { books: { kind: 'postgres' }, cache: { kind: 'redis' } } }),
  sagaSchedules: (library) => library.sagaSchedules(document('order-payment-shipment.workflow.json')),
  sinkSchedules: (library) => library.sinkSchedules(),
  systemSchedules: (library) => library.systemSchedules(document('payment.ts')),
  taskModel: (library) => library.taskModel(HOTEL).plans,
  taskSchedules: (library) => library.taskSchedules(HOTEL),
};

export interface Draws {
  /** In full, so that a failure shows what has changed. */
  readonly first: readonly unknown[];
  /** Of enough values to contain the rare faults too. */
  readonly digest: string;
}

export const GOLDEN_DRAWS: URL = new URL('../../../test/golden/draws.json', import.meta.url);

export async function drawsOf(arbitrary: fc.Arbitrary<unknown>): Promise<Draws> {
  const text = String(canonicalize(await fc.sample(arbitrary, { seed: 1, numRuns: 200 })));
  return { first: JSON.parse(text).slice(0, 2), digest: createHash('sha256').update(text).digest('hex') };
}
