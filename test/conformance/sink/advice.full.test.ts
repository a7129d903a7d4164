/**
 * Cause and fix fit the fault. `reasons.json` has, for each reason code of sinks, a faulty sink and the case that shows it.
 * The golden file puts what is wrong with each beside its code and facts; it is model-labelled. golden/sentences/advice.txt has the words of each code.
 */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import type { CreateTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { builtinSink, referenceSink, SINK_MUTANTS } from '../../../conformance/sink/builtin.ts';
import { Trial } from '../../../conformance/sink/trial.ts';
import { SINK_REASONS } from '../../../properties/results/reasons/sink.ts';
import type { Evidence } from '../../../reports/check.ts';
import { evidenceOfCase, evidenceOfRandomSchedule } from '../../../reports/evidence.ts';
import { diagnose } from '../../../reports/explanation/diagnosis.ts';
import { type Explanation, explain } from '../../../reports/explanation/index.ts';
import { causeOf } from '../../sentences.ts';
import { caughtBy, faultsOf, faultySink } from './model-written-sinks.ts';
import { searchOf, suiteOf } from './suite.ts';

const SHOWN_BY: Readonly<Record<string, readonly [fault: string, id: string]>> = JSON.parse(
  readFileSync(new URL('reasons.json', import.meta.url), 'utf8'),
);

/** The reference, with other answers to some calls. */
const answering =
  (answer: (method: string, params: unknown) => object | undefined): CreateTarget =>
  async (host) => {
    const sink = await referenceSink()(host);
    return {
      handle: async (method, params) => answer(method, params) ?? sink.handle(method, params),
      close: () => sink.close?.(),
    };
  };

/** Faults that no mutant and no model-written sink has. */
const OWN: Readonly<Record<string, readonly [wrong: string, create: CreateTarget]>> = {
  refusesEverything: [
    'Refuses every prepare.',
    answering((method) => (method === 'sink.prepare' ? { decision: 'REJECTED', reasonCode: 'EF-040' } : undefined)),
  ],
  lacksATable: [
    'Throws when its clock advances.',
    answering((method) => (method === 'clock.advance' ? Promise.reject(new Error('no such table')) : undefined)),
  ],
  keepsTheFirstAct: [
    'Ignores every sink.stage but the first.',
    (host) => {
      let stages = 0;
      return answering((method) => (method === 'sink.stage' && stages++ > 0 ? {} : undefined))(host);
    },
  ],
  skipsItsWrite: [
    'Takes an empty log for ABORT when its timer fires.',
    (host) =>
      referenceSink()({
        ...host,
        call: async (method, params) =>
          method === 'log.cas'
            ? { ...Object(await host.call('log.read', params)), outcome: 'won', value: 'ABORT' }
            : host.call(method, params),
      }),
  ],
};

async function sinkWith(fault: string): Promise<readonly [wrong: string, create: CreateTarget]> {
  const [batch = '', name] = fault.split('/');
  if (name !== undefined)
    return [faultsOf(batch).find((each) => each.name === name)?.wrong ?? '', await faultySink(batch, name)];
  const mutant = builtinSink(fault);
  if (mutant.ok) return [SINK_MUTANTS.find((each) => each.name === fault)?.does ?? '', mutant.value];
  return OWN[fault] ?? expect.fail(`there is no fault ${fault}`);
}

async function evidenceOf(create: CreateTarget, id: string): Promise<Evidence> {
  const tested = { role: 'sink', target: 'a sink' };
  if (id === 'search') {
    const [found] = (await searchOf(create, { runs: 150, mostFailures: 1 })).found;
    return evidenceOfRandomSchedule(found ?? expect.fail('no schedule fails'), tested);
  }
  const [result] = (await suiteOf(create, [id])).cases;
  if (result?.verdict.verdict !== 'failed') expect.fail(`${id} does not fail`);
  return evidenceOfCase(result, tested, null, result.title);
}

test('every reason code is given for a fault that it fits', async () => {
  expect(Object.keys(SHOWN_BY).sort()).toEqual(Object.keys(SINK_REASONS).sort());
  const blocks: string[] = [];
  for (const [wanted, [fault, id]] of Object.entries(SHOWN_BY)) {
    const [wrong, create] = await sinkWith(fault);
    const { code, facts } = diagnose(await evidenceOf(create, id)).advice?.reason ?? {};
    expect.soft(code, fault).toBe(wanted);
    blocks.push(`${fault}: ${wrong}\n  ${code} ${JSON.stringify({ ...facts, stack: undefined })}\n`);
  }
  await expect(blocks.join('\n')).toMatchFileSnapshot('../../golden/sink-advice.txt');
}, 120_000);

async function adviceOn(fault: string): Promise<Explanation> {
  const [batch = '', name = ''] = fault.split('/');
  return explain(await evidenceOf(await faultySink(batch, name), caughtBy()[batch]?.[name] ?? ''));
}

const HAD_READ_COMMIT = { cause: expect.stringMatching(causeOf('sink/hold-after-decision', { value: 'COMMIT' })) };

test.each([
  ['bookings/posting-falls-back-to-hold', 'sink/hold-after-decision', HAD_READ_COMMIT],
  ['till/posting-falls-into-hold', 'sink/hold-after-decision', HAD_READ_COMMIT],
  ['till/stale-lock-after-crash', 'sink/stuck-after-cut-off-prepare', {}],
  ['till/child-burnt-with-handle', 'sink/child-used-up', {}],
  [
    'bookings/generation-unchecked',
    'sink/bad-handle-accepted',
    {
      cause: expect.stringContaining('of a generation that is not current'),
      fix: expect.stringContaining('whose generation is not the current one'),
    },
  ],
])('%s is told what is wrong with it', async (fault, code, facts) => {
  expect(await adviceOn(fault)).toMatchObject({ code, ...facts });
});

test.each([
  [
    'the twin with the same id',
    'payments/decision-remembered-by-composite-id',
    /is in a twin.* reads the log: COMMIT.* POSTS/s,
  ],
  ['the text of an answer', 'bookings/register-not-compared', /gets ABORT from another register/],
  ['a fault of the provider', 'bookings/void-tried-once', /calls world\.release, and gets a refusal for now/],
])('the steps show %s', async (_, fault, shows) => {
  expect((await adviceOn(fault)).keySteps.map(({ text }) => text).join('\n')).toMatch(shows);
});

test('the steps show the second crash', async () => {
  const [, create] = await sinkWith('reference+usesUpItsJournal');
  const { keySteps } = explain(await evidenceOf(create, 'crash-keeps-the-promise'));
  expect(keySteps.filter(({ kind }) => kind === 'crash')).toHaveLength(2);
});

test('no call or answer of the reference is taken for a misstep, in any case', async () => {
  const missteps: string[] = [];
  const { end } = Trial.prototype;
  const spy = vi.spyOn(Trial.prototype, 'end').mockImplementation(function (this: Trial) {
    const misstep = this.incarnations.wasStarted ? this.diagnosis.firstWrongAction : undefined;
    if (misstep !== undefined) missteps.push(`${this.name}: ${misstep.code}`);
    return end.call(this);
  });
  const { cases } = await suiteOf(referenceSink());
  expect(spy.mock.calls.length).toBeGreaterThanOrEqual(cases.length);
  spy.mockRestore();
  expect(missteps).toEqual([]);
});
