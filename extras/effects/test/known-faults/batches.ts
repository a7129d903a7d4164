/** The batches of known faults: which faults each has, and how to run a faulty program or its repaired twin. */
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FaultName } from '../../../../conformance/harness/search/faults.ts';
import {
  type EffectsOptions,
  type EffectsTested,
  testEffects,
} from '../../../../extras/effects/library/test-effects.ts';
import { inCorpus } from '../../../../test/corpus.ts';
import { installIn } from '../../../../test/installed.ts';
import { fileAt, twin as withFixed } from '../clock/files.ts';
import { EXAMPLES, exampleInVersion2, installExamples } from '../examples.ts';
import { fileOf, only } from '../tested.ts';
import { QUEUES, shopOnQueue } from '../workers/files.ts';
import { caughtBy, namesIn } from './caught-by.ts';

export type Twin = 'faulty' | 'repaired';

export interface KnownFault {
  readonly name: string;
  /** The cases that name its harm, or the beginnings of their ids. The recorded schedule breaks at least one of them. */
  readonly rules: readonly string[];
  /** The options of the search that finds it. By default that search tries every single fault until one fails. */
  readonly search?: EffectsOptions;
}

export interface Batch {
  /** The folder of its `caught-by.json` in extras/effects/test/corpus/effects/. */
  readonly folder: string;
  readonly faults: readonly KnownFault[];
  /** No program of the batch has a repaired twin. */
  readonly lacksTwins?: boolean;
  /** By the name of a program, the cases that its twin fails too. */
  readonly wrongTwins?: Readonly<Record<string, readonly string[]>>;
  /** All its faults are in one program, which is set up only once. */
  readonly isOneProgram?: boolean;
  /** By the id of a program, the codes among which a race decides. Each such race is a defect, which test/unstable.json explains. */
  readonly codesByChance?: Readonly<Record<string, readonly string[]>>;
  /** Its programs would reach a real host if they were not contained. */
  readonly isOnlyContained?: boolean;
  /** By the port that its files and schedules name, the one at which the test has started that server. */
  readonly ports?: Map<number, number>;
  /** Installs what the programs need. `scratch` is an empty folder. */
  prepare?(scratch: string): void;
  /** The effects file or its path, and the variables that the file passes on to the program. */
  programOf(name: string, twin: Twin, scratch: string): { file: string | object; env?: Record<string, string> };
}

export const pathOfBatch = ({ folder }: Batch): string => join('effects', folder);

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));

const jsonIn = (path: string) => JSON.parse(readFileSync(inCorpus(`effects/${path}`), 'utf8'));

/** These searches try one kind of fault. Otherwise they could end at a race that needs luck, or at another defect. */
const NARROWED: Readonly<Record<string, EffectsOptions>> = {
  '04-store-pickup': { only: 'rival' },
  'credit-packs': { only: 'rival' },
  'stock-first': { only: 'refused' },
  'task-alert': { only: 'down' },
};

/** `relabelled` has the programs whose first run did not name the harm. They are model-labelled. */
function faultsOfFirstRun(folder: string, relabelled: Readonly<Record<string, readonly string[]>>): KnownFault[] {
  const firstRun: Record<string, { defective: { failedRules: string[] } }> = jsonIn(`${folder}/first-run.json`);
  return Object.entries(firstRun).map(([name, { defective }]) => ({
    name,
    rules: relabelled[name] ?? defective.failedRules,
    search: NARROWED[name] ?? {},
  }));
}

/** Programs that `TWIN` makes defective or repaired. They run in a copy of their folder, where they find their packages. */
const batchWithPackages = (folder: string, relabelled: Readonly<Record<string, readonly string[]>>): Batch => ({
  folder,
  faults: faultsOfFirstRun(folder, relabelled),
  prepare(scratch) {
    installExamples();
    cpSync(inCorpus(`effects/${folder}`), scratch, { recursive: true });
    mkdirSync(join(scratch, 'node_modules'));
    for (const [name, owner] of Object.entries({ pg: ROOT, mysql2: ROOT, stripe: EXAMPLES }))
      symlinkSync(join(owner, 'node_modules', name), join(scratch, 'node_modules', name));
  },
  programOf(name, twin, scratch) {
    const files = ['second', 'app'].map((each) => join(scratch, name, `${each}.effects.yaml`));
    const TWIN = twin === 'faulty' ? 'defective' : 'repaired';
    return { file: files.find((each) => existsSync(each)) ?? '', env: { TWIN } };
  },
});

export const REPORTED: Batch = batchWithPackages('reported', {
  '05-meeting-requests': ['EFFECT-OVERSOLD.confirm', 'EFFECT-INVARIANT.no-overlap'],
  '06-shop-checkout': ['EFFECT-INVARIANT.every-order-is-paid'],
  '09-stock-reservations': ['EFFECT-INVARIANT'],
  '12-wallet-admin': ['SAGA-DOUBLE.credit'],
});

export const WEBHOOK_SHOPS: Batch = batchWithPackages('webhook-shops', {
  'gift-card': ['EFFECT-INVARIANT.gift-not-overspent'],
});

export const JOBS: Batch = {
  folder: 'jobs',
  /** The first file of campaign-done counts three batches as one effect, so only the corrected file can judge it. */
  faults: faultsOfFirstRun('jobs', {}).filter(({ name }) => name !== 'campaign-done'),
  /** This twin has a defect of its own: it books an order as paid although the stock was refused. */
  wrongTwins: { 'stock-first': ['EFFECT-BOOKS.stock'] },
  codesByChance: { 'two-pollers': ['twice/mock-answer', 'met/rival'] },
  programOf: (name, twin) => ({
    file: inCorpus(`effects/jobs/${name}.effects.yaml`),
    env: { REPAIRED: twin === 'faulty' ? '0' : '1' },
  }),
};

const FIRST_RUN: Record<string, Record<string, { broke?: string }>> = jsonIn('first-run.json');

/** The programs of the first blind trial. A fault is named `PROGRAM/VARIANT`. */
export const FIRST_BATCH: Batch = {
  folder: '.',
  faults: Object.entries(FIRST_RUN).flatMap(([program, variants]) =>
    Object.entries(variants)
      .filter(([variant]) => variant !== 'right')
      /** The first run missed one fault, which leaks a flight. */
      .map(([variant, { broke = 'SAGA-LEAK.flight' }]) => ({
        name: `${program}/${variant}`,
        rules: [broke],
        search: { depth: 2, failFast: false },
      })),
  ),
  programOf(name, twin) {
    const [program, variant] = name.split('/');
    const file = fileOf('program', inCorpus(`effects/${program}`));
    return { file: { ...file, passEnv: [], env: { ...file.env, VARIANT: twin === 'faulty' ? variant : 'right' } } };
  },
};

const WRONG_JOBS = [
  { queue: 'celery', fault: 'kill-before', rule: 'SAGA-SUCCESS.charge' },
  { queue: 'sidekiq', fault: 'kill-before', rule: 'SAGA-SUCCESS.charge' },
  { queue: 'rq', fault: 'reply-lost', rule: 'SAGA-DOUBLE.charge' },
  { queue: 'bullmq', fault: 'error-before', rule: 'SAGA-SUCCESS.charge' },
  { queue: 'graphile', fault: 'rival', rule: 'SAGA-SUCCESS.charge' },
];

const CODES_OF_CELERY = ['job/removed-early', 'job/not-redelivered'];

/** The wrong job on each queue of examples/workers. A fault is named `QUEUE` or `QUEUE/clock`. */
export const QUEUE_JOBS: Batch = {
  folder: 'queues',
  faults: WRONG_JOBS.flatMap(({ queue, fault, rule }) =>
    [queue, `${queue}/clock`].map((name) => ({ name, rules: [rule], search: { only: fault, jobs: 2 } })),
  ),
  codesByChance: { celery: CODES_OF_CELERY, 'celery/clock': CODES_OF_CELERY },
  prepare: () => installIn(QUEUES),
  programOf(name, twin) {
    const [queue = '', clock] = name.split('/');
    return { file: shopOnQueue(queue, twin === 'faulty' ? 'wrong' : 'right', clock ? { clock: '1h' } : {}) };
  },
};

/** For each report, its rule and the fault that it needs beside the passing of time. */
const CLOCK_FAULTS: Readonly<Record<string, readonly [rule: string, fault: FaultName]>> = {
  E01: ['SAGA-LEAK.stock', 'overtaken'],
  E03: ['EFFECT-ACK', 'rival'],
  E04: ['EFFECT-ACK.projected', 'rival'],
  E06: ['SAGA-SUCCESS', 'time-passes'],
  E07: ['EFFECT-BOOKS.pay', 'time-passes'],
  E08: ['EFFECT-ACK.payment', 'time-passes'],
  E10: ['SAGA-DOUBLE.row', 'time-passes'],
};

export const CLOCK_REPORTS: Batch = {
  folder: 'clock-reports',
  faults: Object.entries(CLOCK_FAULTS).map(([name, [rule]]) => ({ name, rules: [rule], search: { jobs: 2 } })),
  programOf(name, twin) {
    const [, fault = 'time-passes'] = CLOCK_FAULTS[name] ?? [];
    const file = { ...fileAt(inCorpus(`effects/clock-reports/${name}.yaml`)), ...only(fault, 'time-passes') };
    return { file: withFixed(file, twin === 'repaired') };
  },
};

/** A fault is named `PROGRAM/FILE`. test/conformance/left-out.ts says why two programs are missing. */
export const TIMEOUTS: Batch = {
  folder: 'timeouts',
  faults: Object.entries({
    '01-shop-orders/first': 'EFFECT-BOOKS.money',
    '02-freight-escrow/first': 'SAGA-DOUBLE.transfer',
    '03-partner-event-delivery/first': 'SAGA-DOUBLE.event',
    '04-seat-booking/first': 'EFFECT-INVARIANT.one-booking-a-seat',
    '05-warehouse-reservations/first': 'EFFECT-INVARIANT.nothing-stays-reserved',
    '07-wallet-verification/second': 'SAGA-SUCCESS.return',
    '08-custodial-wallet/first': 'EFFECT-OVERSOLD.withdraw',
    '09-login-code-delivery/first': 'SAGA-DOUBLE.message',
  }).map(([name, rule]) => ({ name, rules: [rule], search: { only: 'time-passes', failFast: false } })),
  programOf(name, TWIN) {
    const file = fileAt(inCorpus(`effects/timeouts/${name}.effects.yaml`));
    return { file: { ...file, passEnv: [], env: { ...file.env, TWIN } } };
  },
};

/** Its client of Stripe has a fixed host, so it runs only contained. */
export const VENDURE: Batch = {
  folder: 'vendure',
  lacksTwins: true,
  isOneProgram: true,
  faults: [
    { name: 'payment-booked-twice', rules: ['SAGA-DOUBLE.pay'], search: { only: 'webhook-overlap' } },
    { name: 'second-refund', rules: ['SAGA-DOUBLE.refund'], search: { only: 'kill-after' } },
    { name: 'paid-refund-failed', rules: ['SAGA-LEAK.refund'], search: { only: 'deaf' } },
  ],
  prepare: () => installIn(join(ROOT, 'examples/vendure')),
  programOf: () => ({ file: exampleInVersion2('vendure/vendure') }),
  isOnlyContained: true,
};

/** A fault is named after its file in examples/tryton. `close` was recorded for version 2, and `today/close` is the present file. */
export const TRYTON: Batch = {
  folder: 'tryton',
  lacksTwins: true,
  faults: [{ name: 'close', rules: ['EFFECT-INVARIANT.closed-stock-is-right'], search: { only: 'rival' } }],
  programOf: (name) => ({
    file:
      name === 'close'
        ? exampleInVersion2('tryton/close')
        : join(ROOT, `examples/tryton/${basename(name)}.effects.yaml`),
  }),
};

/** Puts the ports of the batch's servers into a file or a schedule. */
export const withPorts = ({ ports }: Batch, text: string): string =>
  text.replace(/\b\d{4,5}\b/g, (port) => String(ports?.get(Number(port)) ?? port));

/** 08 is missing, since no single fault shows its harm. */
export const TRANSACTIONS: Batch = {
  folder: 'transactions',
  faults: Object.entries({
    '01-regional-transfers': 'SAGA-LEAK.prepared-transaction',
    '02-invoice-books': 'EFFECT-ACK.receivable',
    '03-sharded-stock': 'EFFECT-ALL-OR-NONE.xa-transaction',
    '04-flash-sale': 'SAGA-LEAK.stock',
    '05-wallet-checkout': 'EFFECT-INVARIANT.money-adds-up',
    '06-seat-booking': 'SAGA-LEAK.seats',
    '07-order-outbox': 'EFFECT-ACK.shipment',
    '09-loyalty-points': 'EFFECT-ACK.award',
    '10-quote-lines': 'EFFECT-INVARIANT.total-is-sum',
  }).map(([name, rule]) => ({ name, rules: [rule], search: { jobs: 1 } })),
  ports: new Map(),
  isOnlyContained: true,
  prepare(scratch) {
    const connections = join(ROOT, 'examples/connections');
    installIn(connections);
    cpSync(inCorpus('effects/transactions'), scratch, { recursive: true });
    mkdirSync(join(scratch, 'node_modules'));
    const owners = { pg: ROOT, mysql2: ROOT, ioredis: ROOT, amqplib: connections, mongodb: connections };
    for (const [name, owner] of Object.entries(owners))
      symlinkSync(join(owner, 'node_modules', name), join(scratch, 'node_modules', name));
  },
  programOf(name, twin, scratch) {
    const files = ['second', 'app'].map((each) => join(scratch, name, `${each}.effects.yaml`));
    const file = join(scratch, name, 'with-ports.effects.yaml');
    writeFileSync(file, withPorts(this, readFileSync(files.find((each) => existsSync(each)) ?? '', 'utf8')));
    return { file, env: { TWIN: twin === 'faulty' ? 'defective' : 'repaired' } };
  },
};

export const PAYMENTS_AND_NOTICES: Batch = {
  folder: 'payments-and-notices',
  faults: faultsOfFirstRun('payments-and-notices', {}),
  isOnlyContained: true,
  programOf(name, twin) {
    const [first, second] = [name, `${name}.second`].map((each) =>
      inCorpus(`effects/payments-and-notices/${each}.effects.yaml`),
    ) as [string, string];
    const doesSecondHideBug = name === 'order-before-charge' && twin === 'faulty';
    const file = existsSync(second) && !doesSecondHideBug ? second : first;
    return { file, env: { TWIN: twin === 'faulty' ? 'defective' : 'repaired' } };
  },
};

/**
 * The reports of these programs tell what a timer has changed, so the record must be read between the request and the timer. The clock
 * runs on during that reading, and on a busy machine the programs' own timers of half a second would come first.
 */
const WITH_RARE_TIMERS = ['03-site-mail-queue', '04-miner-withdrawals'];
const RARE_TIMERS = fileURLToPath(new URL('rare-timers.py', import.meta.url));

/** Programs that test whether a report names the true cause, which their `expected.json` has. */
const batchOfCauses = (folder: string): Batch => ({
  folder,
  lacksTwins: true,
  faults: namesIn(folder).map((name) => ({ name, rules: caughtBy(folder, name).breaks })),
  programOf(name) {
    const path = inCorpus(`effects/${folder}/${name}/effects.yaml`);
    if (!WITH_RARE_TIMERS.includes(name)) return { file: path };
    return { file: JSON.parse(JSON.stringify(fileAt(path)).replace('app.py', `'${RARE_TIMERS}'`)) };
  },
});

export const CAUSES_BOOKINGS: Batch = batchOfCauses('causes-bookings');
export const CAUSES_MEMBERSHIPS: Batch = {
  ...batchOfCauses('causes-memberships'),
  codesByChance: { '14-club-memberships': ['twice/no-fault', 'seen/sequence'] },
};
export const CAUSES_WALLETS: Batch = batchOfCauses('causes-wallets');

export const BATCHES: Readonly<Record<string, Batch>> = {
  first: FIRST_BATCH,
  reported: REPORTED,
  'webhook-shops': WEBHOOK_SHOPS,
  jobs: JOBS,
  queues: QUEUE_JOBS,
  'clock-reports': CLOCK_REPORTS,
  timeouts: TIMEOUTS,
  vendure: VENDURE,
  tryton: TRYTON,
  transactions: TRANSACTIONS,
  'payments-and-notices': PAYMENTS_AND_NOTICES,
  'causes-bookings': CAUSES_BOOKINGS,
  'causes-memberships': CAUSES_MEMBERSHIPS,
  'causes-wallets': CAUSES_WALLETS,
};

export function faultIn({ faults, folder }: Batch, name: string): KnownFault {
  const fault = faults.find((each) => each.name === name);
  if (fault === undefined) throw new Error(`${folder} has no fault ${name}`);
  return fault;
}

export const namesHarmOf = ({ rules }: KnownFault, caseIds: readonly string[]): boolean =>
  caseIds.some((id) => rules.some((rule) => id.startsWith(rule)));

export type Runner = (name: string, twin: Twin, options?: EffectsOptions) => Promise<EffectsTested>;

/** Runs the programs of a batch, at depth 1 unless the options say otherwise. The first run prepares the batch. */
export function runnerOf(batch: Batch, scratch: string): Runner {
  let runs = 0;
  let isPrepared = false;
  return async (name, twin, options) => {
    if (!isPrepared) batch.prepare?.(scratch);
    isPrepared = true;
    const { file, env = {} } = batch.programOf(name, twin, scratch);
    const path = typeof file === 'string' ? file : join(scratch, `program-${++runs}.effects.json`);
    if (typeof file !== 'string') writeFileSync(path, JSON.stringify(file, null, 1));
    const containment = batch.isOnlyContained ? { contain: true } : { yesSandbox: true };
    Object.assign(process.env, env);
    try {
      return await testEffects(path, { depth: 1, ...containment, ...options });
    } finally {
      for (const variable of Object.keys(env)) delete process.env[variable];
    }
  };
}
