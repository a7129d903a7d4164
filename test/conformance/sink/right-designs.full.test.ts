/** Model-written designs that are unusual and right: the suite must leave each of them alone. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { inProcessTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { runSuite } from '../../../conformance/harness/runner/suite.ts';
import { referenceSink } from '../../../conformance/sink/builtin.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import { KNOWN } from '../../known.ts';
import { IS_SEARCH, sizeOf } from '../../search.ts';
import { seedFor } from '../seed-for.ts';
import { BATCHES, designsOf, falseAlarmsOf, rightSink } from './model-written-sinks.ts';
import { searchOf } from './suite.ts';

const scratch = mkdtempSync(join(tmpdir(), 'finality-designs-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
const known = new Map();

/** In `.ci/full` the cases are dealt out among the designs, so that several of them meet each case. */
const HANDS = sizeOf({ sample: 40, whole: 1 });
const SCHEDULES = sizeOf({ sample: 1, whole: 12 });
const ALL = BATCHES.flatMap((batch) => designsOf(batch).map(({ name }) => `${batch}/${name}`));
/** The first case learns what the others depend on. */
const handOf = (design: string) =>
  SINK.cases.filter((_, index) => index === 0 || index % HANDS === ALL.indexOf(design) % HANDS).map(({ id }) => id);

let passedInAll = 0;

describe.each(BATCHES)('a right sink of the batch %s', (batch) => {
  const names = designsOf(batch).map(({ name }) => name);
  const optionsFor = (name: string) => (falseAlarmsOf(batch).includes(name) ? { ...KNOWN } : {});
  /** Those with a clock of their own wait more than they work. */
  for (const name of names.filter((each) => !each.includes('http')))
    test.concurrent(name, optionsFor(name), () => isNotBlamed(name));
  /** Their clients give up on a call after some real milliseconds, so they do not share the event loop with others. */
  for (const name of names.filter((each) => each.includes('http')))
    test(name, optionsFor(name), () => isNotBlamed(name));

  async function isNotBlamed(name: string): Promise<void> {
    /** The record of a false alarm names no case, so such a design meets all of them. */
    const meetsAll = IS_SEARCH || falseAlarmsOf(batch).includes(name);
    const { cases, random } = await runSuite(SINK, {
      /** They may use files, and log and world over HTTP. */
      target: inProcessTarget(name, await rightSink(batch, name), true),
      version: 'test',
      compositeCache: known,
      responseTimeoutMs: 20_000,
      jobs: 16,
      ...(meetsAll ? {} : { only: handOf(`${batch}/${name}`) }),
      search: { runs: SCHEDULES, seed: seedFor(name), isDefault: true },
      level: 'MUST',
      dataDir: () => mkdtempSync(join(scratch, 'data-')),
    });
    const blamed = cases.filter(({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run');
    expect(blamed.map(({ id, failed, verdict }) => [id, ...failed.map(({ saw }) => saw), verdict])).toEqual([]);
    expect(random?.found ?? []).toEqual([]);
    const passed = cases.filter(({ verdict }) => verdict.verdict === 'passed');
    if (meetsAll) expect(passed.length).toBeGreaterThanOrEqual(8);
    passedInAll += passed.length;
  }
});

const prepare = (child: number) => ({ do: 'prepare', child });
const TIMER = { do: 'to its timer', child: 0, beforeMs: 0 };

test.each([
  {
    name: 'a HOLD of weeks, at a sink that asks once per TTL',
    design: ['treasury', 'facts'],
    composite: { children: [0], ttlMs: 2 ** 31 },
    steps: [prepare(0), { do: 'decide', child: 0, value: 'COMMIT' }, { do: 'log away' }, TIMER],
    faults: [],
  },
  {
    name: 'the same at one that reads the log only by the clock',
    design: ['logistics', 'clerk'],
    composite: { children: [0], ttlMs: 2 ** 26 },
    steps: [prepare(0), { do: 'log away' }, TIMER],
    faults: [],
  },
  {
    name: 'a promise on an older answer, while a sibling in HOLD is told',
    design: ['bookings', 'half-hourly-batch'],
    composite: { children: [0, 1] },
    steps: [
      prepare(0),
      TIMER,
      { do: 'overlap', first: prepare(1), at: 'log.read', others: [{ do: 'tell', child: 0, value: 'COMMIT' }] },
    ],
    faults: [{ at: 'child 1 log.read#2', fault: 'reply-lost' }],
  },
  {
    name: 'a HOLD that begins at its start, just before its timer',
    design: ['reference', 'asksNowAndThen'],
    composite: { children: [0], ttlMs: 2 ** 33 },
    steps: [prepare(0), { do: 'log away' }, TIMER],
    faults: [],
  },
  {
    name: 'two prepares at once, after another handle was refused',
    design: ['bookings', 'bank-with-expiry'],
    composite: { children: [0] },
    steps: [
      { do: 'refused handle', child: 0 },
      { do: 'overlap', first: prepare(0), at: 'log.read', others: [prepare(0)] },
    ],
    faults: [],
  },
] as const)('no sink is blamed for $name', KNOWN, async ({ design: [batch, name], composite, steps, faults }) => {
  const about = { format: 'composite-finality/sink-schedule', version: 2, target: name, breaks: [] } as const;
  const corpus = [{ ...about, scenario: { composites: [composite], steps }, steps: faults }];
  const sink = batch === 'reference' ? referenceSink(name) : await rightSink(batch, name);
  const random = await searchOf(sink, { runs: 0, corpus });
  expect(random).toMatchObject({ kept: 1, found: [], stuck: null });
});

test('most of these cases applied', () => {
  expect(passedInAll).toBeGreaterThan((ALL.length * SINK.cases.length) / HANDS / 2);
});
