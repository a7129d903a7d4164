/** What a protocol of one's own declares strikes where it is enabled, is counted, and is never passed over in silence. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  every,
  type ProtocolDefinition,
  send,
  some,
  startTimer,
  stopTimer,
} from '../../../../extras/own-models/protocol/model/definition.ts';
import { parsed } from '../../../../model/input.ts';
import { checksOf } from '../../../../reports/index.ts';
import { exitCode } from '../../../../runs/exit-code.ts';
import { readAnyFailure } from '../../../../runs/kinds/engines.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { GENERIC_SCENARIOS } from '../../../../sims/generic/scenario.ts';
import { Campaign, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';
import { searchCampaign } from '../../../../sims/run/campaign/search-campaign.ts';
import { recordedSteps } from '../../../../sims/run/failures/failure.ts';
import { checkReplay } from '../../../../sims/run/failures/replay.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import type { System } from '../../../../sims/system.ts';
import { HASTY, systemOf } from './fixture.ts';

type States = ProtocolDefinition['participant']['states'];

/** One participant that begins after 5 s, asks, and is answered 20 ms later. */
const protocolWith = (states: States, more: Partial<ProtocolDefinition> = {}): ProtocolDefinition => ({
  name: 'late',
  participants: 1,
  coordinator: { initial: 'idle', states: { idle: {} } },
  memory: { initial: 'idle', states: { idle: { on: { ask: { actions: send('answer') } } } } },
  participant: {
    initial: 'idle',
    states: {
      idle: { on: { BEGIN: { target: 'asking', actions: send('ask') } } },
      asking: { on: { answer: 'done' } },
      done: { tags: 'done' },
      broken: { tags: 'broken', on: { CRASH: 'broken' } },
      ...states,
    },
  },
  events: [{ name: 'it begins', to: 'participant', event: 'BEGIN', after: 5_000 }],
  properties: [{ id: 'SOUND', rule: 'no participant is broken', never: [some('broken')] }],
  ...more,
});
const CRASHES = { faults: [{ name: 'it crashes', to: 'participant', event: 'CRASH' }] } as const;
const PLAN = { act: { participants: 1 }, scenarios: GENERIC_SCENARIOS, seed: '1' };

/** The violating runs of a campaign, which are not shrunk. */
const failingOf = (definition: ProtocolDefinition) =>
  new Campaign(systemOf(definition), PLAN).block(0, 900, false).failing;

async function simulated(definition: ProtocolDefinition, scenarios = GENERIC_SCENARIOS, runs = 300) {
  const { result } = await searchCampaign(inThisThread(), systemOf(definition), { ...PLAN, scenarios }, runs, 1);
  const report = { kind: 'campaign', result } as const;
  const open = checksOf(report).filter(({ verdict }) => verdict !== 'held');
  return {
    faults: result.faults,
    code: exitCode(report),
    open: open.map(({ name, verdict }) => `${name}: ${verdict}`),
  };
}

describe('sim finds', () => {
  test('a crash in a state that is reached late and lasts 20 ms', () => {
    expect(failingOf(protocolWith({ asking: { on: { answer: 'done', CRASH: 'broken' } } }, CRASHES))).not.toEqual([]);
  });

  test('a fault that needs the same crash twice', () => {
    const states = {
      asking: { on: { answer: 'done', CRASH: 'recovering' } },
      recovering: { on: { answer: 'done', CRASH: 'broken' } },
    };
    expect(failingOf(protocolWith(states, CRASHES))).not.toEqual([]);
  });

  test('a timeout that is far longer than any delay, and the timer does not fire early', () => {
    const states = {
      asking: { entry: startTimer('wait'), exit: stopTimer('wait'), on: { answer: 'done', 'TIMER.wait': 'broken' } },
    };
    const definition = protocolWith(states, { timers: { wait: 900_000 } });
    const failing = failingOf(definition);
    expect(failing).not.toEqual([]);
    for (const { run, tape } of failing) {
      const { trace, violations } = runWithChoices(systemOf(definition), PLAN.act, scenarioOf(PLAN, run), tape);
      expect(trace[violations[0]?.at ?? 0]?.at).toBeGreaterThanOrEqual(905_000);
    }
  });
});

describe('a campaign is inconclusive', () => {
  test('if a mishap never strikes, unless no fault was asked for', async () => {
    const definition = protocolWith({}, CRASHES);
    const { code, open, faults } = await simulated(definition);
    expect([code, open]).toEqual([2, ['fault "it crashes" of late, 1 participants: not exercised']]);
    expect(faults?.map(({ name, required, count }) => [name, required, count > 0])).toEqual([
      ['delay', false, true],
      ['duplication', false, true],
      ['it crashes', true, false],
    ]);
    expect(await simulated(definition, GENERIC_SCENARIOS.slice(0, 1))).toEqual({ code: 0, open: [], faults: [] });
  });

  test('if a timer never fires, or no message is there to be lost', async () => {
    const silent = protocolWith({ idle: { on: { BEGIN: 'done' } } }, { timers: { wait: 100 }, losesMessages: true });
    expect((await simulated(silent)).open).toEqual([
      'fault "loss" of late, 1 participants: not exercised',
      'fault "timer wait fires" of late, 1 participants: not exercised',
    ]);
  });

  test('if some run never ends, although all others end well', async () => {
    const states = {
      asking: { on: { answer: 'done', CRASH: 'looping' } },
      looping: { on: { BEGIN: { actions: send('ask') } } },
    };
    const properties = [{ id: 'END', rule: 'every participant is done', finally: [every('done')] }];
    const { code, open } = await simulated(protocolWith(states, { ...CRASHES, properties }), GENERIC_SCENARIOS, 60);
    expect([code, open]).toEqual([2, ['END of late, 1 participants: not judged']]);
  });
});

test('a failure that release 9d641e7 stored replays step by step', () => {
  const stored: unknown = JSON.parse(readFileSync(new URL('failure-of-9d641e7.json', import.meta.url), 'utf8'));
  const read = readAnyFailure(stored, () => parsed(systemOf(HASTY) as unknown as System));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { failure, system } = read.value;
  const run = runWithChoices(system, failure.act, failure.scenario, failure.tape);
  const replayed = checkReplay(failure, system, run);
  if (replayed.verdict !== 'STILL FAILS') throw new Error(replayed.verdict);
  expect(recordedSteps(run, replayed.violation.at)).toEqual(failure.recorded);
});
