/** The loop of the simulator, on runs whose few faults are chosen by hand. */
import { describe, expect, test } from 'vitest';
import { SECOND_COORDINATOR_NAME } from '../../../../../sims/composite/engine-observation-ids.ts';
import type { CompositeScenario, Faults } from '../../../../../sims/composite/scenario.ts';
import { type ChoiceSequence, ReplayedChoices, TOTAL_WEIGHT } from '../../../../../sims/run/choices.ts';
import { runWithChoices, type SimulatedRunRecord } from '../../../../../sims/run/run.ts';
import { timingOf } from '../../../../../sims/systems/composite/simulated/timing.ts';
import { stateName } from '../../../../model/walk.ts';
import { ACT, composite, scenarioNamed } from '../../../fixture.ts';

const CALM = scenarioNamed('calm');
const TIMING = timingOf(ACT, CALM);
const SWEEPER = 'reference+abort_writers=and_sweeper';

/** In a scenario with one fault of weight 1, this choice is that fault. */
const STRIKES = TOTAL_WEIGHT - 1;
const withFault = (fault: keyof Faults, more: Partial<CompositeScenario> = {}): CompositeScenario => ({
  ...CALM,
  faults: { ...CALM.faults, [fault]: 1 },
  ...more,
});

const runOf = (scenario: CompositeScenario, tape: ChoiceSequence = {}, draft = 'reference') =>
  runWithChoices(composite(draft), ACT, scenario, tape);

/** A run that nobody records or narrates. */
function unrecorded(scenario: CompositeScenario, tape: ChoiceSequence = {}, draft = 'reference') {
  const simulator = composite(draft).simulation(ACT, scenario);
  const choices = new ReplayedChoices(tape, simulator.choicePoints);
  return { simulator, choices, outcome: simulator.run(choices) };
}

const linesOf = ({ trace }: SimulatedRunRecord, type: string) => trace.filter((each) => each.type === type);
const partiesOf = (run: SimulatedRunRecord, type: string) => linesOf(run, type).map(({ party }) => party);
const stepsOf = ({ steps }: SimulatedRunRecord, start: string) =>
  steps.filter(({ stimulus }) => stimulus.startsWith(start));
const stimuliOf = (run: SimulatedRunRecord, start: string) => stepsOf(run, start).map(({ stimulus }) => stimulus);
const endOf = ({ trace }: SimulatedRunRecord): number => trace.at(-1)?.at ?? Number.NaN;

const CHILDREN = ['pay', 'book', 'notify'];
const FIRST_PREPARE_IS_LOST: ChoiceSequence = { 'message coordinator>book': [STRIKES] };
const COORDINATOR_CRASHES: ChoiceSequence = { 'crash coordinator': [STRIKES] };

test('An act that does not fit the draft is refused, with the place and the reason.', () => {
  expect(() => composite().simulation({ ...ACT, joinRule: 'QUORUM(2)' }, CALM)).toThrow(
    '/act/joinRule: the strict profile has no QUORUM(2)',
  );
});

describe('the end of a run', () => {
  test('A run without faults posts every effect, violates nothing and goes quiet.', () => {
    const run = runOf(CALM);
    expect(partiesOf(run, 'posted')).toEqual(CHILDREN);
    expect(run).toMatchObject({ quiet: true, violations: [] });
    expect(run.trace.at(-1)).toMatchObject({ type: 'run.ended', quiet: true });
  });

  test('A run is cut short at its limit of events, and does not count as quiet.', () => {
    const short = { ...CALM, maximumEvents: 5 };
    expect(unrecorded(short).outcome).toMatchObject({ events: 5, quiet: false });
    expect(runOf(short).trace.at(-1)).toMatchObject({ type: 'run.ended', quiet: false });
  });

  test('Each start, message, timer, access to the log and sweep counts as one event, but a bound does not.', () => {
    const play = [withFault('loss'), FIRST_PREPARE_IS_LOST, SWEEPER] as const;
    const events = runOf(...play).steps.filter(
      ({ stimulus }) => !/^(composites issued|bound|end of run)/.test(stimulus),
    );
    expect(unrecorded(...play).outcome.events).toBe(events.length);
  });

  /** The coordinator never reaches the log, so it retries for ever. */
  const retrying = (faultWindow: number) =>
    runOf(withFault('logGone', { faultWindow }), { 'log coordinator': [STRIKES] });

  test('If only retries are left, the run goes on for the quiet window after faults have ended.', () => {
    const run = retrying(CALM.faultWindow);
    const left = TIMING.faultsEndAt + TIMING.quietWindow - endOf(run);
    expect([run.quiet, left >= 0, left < TIMING.retry]).toEqual([true, true, true]);
  });

  test('The quiet window begins anew with each progress that comes after the faults.', () => {
    const run = retrying(100);
    const left = (linesOf(run, 'dropped').at(-1)?.at ?? 0) + TIMING.quietWindow - endOf(run);
    expect([run.quiet, left >= 0, left < TIMING.retry]).toEqual([true, true, true]);
  });

  test('An event at the last moment of the quiet window still happens.', () => {
    const last = endOf(retrying(CALM.faultWindow));
    expect(endOf(retrying((last - TIMING.quietWindow) / TIMING.latency))).toBe(last);
  });

  test('The monitors judge the run, and name the observation that completes a violation.', () => {
    const { trace, violations } = runOf(withFault('operator'), { 'poke operator': [STRIKES] }, 'reference+M-45');
    const violation = violations.find(({ property }) => property === 'OPS');
    expect(trace[violation?.at ?? -1]).toMatchObject({ type: 'operator.act', value: 'release' });
  });
});

describe('crashes', () => {
  test('A party may crash only before the fault window ends.', () => {
    const crashed = (faultWindow: number) =>
      partiesOf(runOf(withFault('childCrash', { faultWindow }), { 'crash pay': [STRIKES] }), 'crashed');
    /** The first prepare arrives after one thousandth of the smallest TTL. */
    expect([crashed(1), crashed(2)]).toEqual([[], ['pay']]);
  });

  test('A crash is drawn only for a party that has reacted, and not after a bound or a stopped timer.', () => {
    const { simulator, choices } = unrecorded(withFault('childCrash'));
    const asked = simulator.choicePoints.filter((_, site) => choices.taken(site) > 0);
    expect(asked).toEqual(CHILDREN.map((child) => `crash ${child}`));
  });

  test('A party that has crashed is restarted after its outage, and goes on.', () => {
    const run = runOf(withFault('coordinatorCrash'), COORDINATOR_CRASHES);
    expect(linesOf(run, 'restarted')).toMatchObject([{ party: 'coordinator', at: TIMING.outages[0] }]);
    expect(linesOf(run, 'receipt')).toMatchObject([{ state: 'ABORTED' }]);
  });
});

describe('the start of a composite', () => {
  /** The second composite is due while the coordinator is down. */
  const twoComposites = (coordinatorReturns: boolean) =>
    runOf(withFault('coordinatorCrash', { composites: 2, coordinatorReturns }), COORDINATOR_CRASHES);

  test('A coordinator that is down begins a composite as soon as it is back.', () => {
    expect(stepsOf(twoComposites(true), 'start')).toMatchObject([
      { stimulus: 'start of C17', at: 0 },
      { stimulus: 'start of C17#2', at: TIMING.outages[0] },
    ]);
  });

  test('A coordinator that is gone begins nothing, and the run does not wait for it.', () => {
    const run = twoComposites(false);
    expect(stimuliOf(run, 'start')).toEqual(['start of C17']);
    expect(endOf(run)).toBeLessThan(TIMING.faultsEndAt);
  });

  test('A second coordinator begins the same composite under its own name.', () => {
    const run = runOf({ ...CALM, coordinators: 2 });
    expect(stimuliOf(run, 'start')).toEqual(['start of C17', `start of C17 by ${partiesOf(run, 'receipt')[1]}`]);
  });

  test('CEF-COO-07: A composite whose handle was revoked before its start is aborted without a write of COMMIT.', () => {
    /** The revocation comes after the first delay and names the second composite, which starts after the second delay. */
    const run = runOf(withFault('revocation', { composites: 2 }), { 'poke revocation': [STRIKES, 1], start: [1] });
    const writes = linesOf(run, 'log.invoked').filter(({ party }) => party === 'coordinator');
    expect(writes).toMatchObject([
      { composite: 'C17', value: 'COMMIT' },
      { composite: 'C17#2', value: 'ABORT' },
    ]);
  });
});

describe('timers', () => {
  test('A timer that was stopped does not fire.', () => {
    expect(linesOf(runOf(CALM), 'timer.fired')).toEqual([]);
  });

  test('The timer of a coordinator reaches its head, which sends a lost prepare again.', () => {
    const run = runOf(withFault('loss'), FIRST_PREPARE_IS_LOST);
    expect(stimuliOf(run, 'timer')).toEqual(['timer resend of coordinator']);
    expect(partiesOf(run, 'posted')).toEqual(CHILDREN);
  });

  test('CEF-TIM-13: The timer of each child reaches that child, so all release without a coordinator.', () => {
    const run = runOf(withFault('coordinatorCrash', { coordinatorReturns: false }), COORDINATOR_CRASHES);
    const byTtl = CHILDREN.toReversed();
    expect(linesOf(run, 'timer.fired')).toMatchObject(byTtl.map((party) => ({ party, timer: 'reservation' })));
    expect(partiesOf(run, 'dropped')).toEqual(byTtl);
  });
});

describe('the log', () => {
  test('A split access is answered once, in a step of its own.', () => {
    const run = runOf({ ...CALM, logAccess: 'split' });
    const calls = linesOf(run, 'log.invoked').length;
    expect([stepsOf(run, 'log reply').length, linesOf(run, 'log.answered').length]).toEqual([calls, calls]);
    expect(partiesOf(run, 'posted')).toEqual(CHILDREN);
  });

  test('M-44: A log that reads first and writes later answers with its write.', () => {
    const run = runOf(CALM, {}, 'reference+M-44');
    const [write] = stepsOf(run, 'write of coordinator');
    expect(run.trace.slice(write?.from, write?.to).slice(0, 2)).toMatchObject([
      { type: 'log.effective', value: 'COMMIT' },
      { type: 'log.answered', outcome: 'won' },
    ]);
  });

  test('An outage ends for the party that it has struck, and is no restart.', () => {
    /** The second choice of this fault is an outage of the first length. */
    const run = runOf({ ...CALM, faults: { ...CALM.faults, logOutage: 2 } }, { 'log pay': [STRIKES - 1] });
    expect(['log.down', 'log.up', 'restarted'].map((type) => partiesOf(run, type))).toEqual([['pay'], ['pay'], []]);
  });

  test('AMB-07: The sweeper tries to write ABORT after the last reservation, and is done once it is answered.', () => {
    const run = runOf(CALM, {}, SWEEPER);
    expect(stepsOf(run, 'sweep')).toMatchObject([
      { stimulus: 'sweep of C17', at: TIMING.faultsEndAt + TIMING.longestTtl },
    ]);
    expect(run.trace.filter(({ party }) => party === 'operator')).toMatchObject([
      { type: 'operator.act', value: 'CAS ABORT' },
      { type: 'log.invoked' },
      { type: 'log.answered', outcome: 'refused', value: 'COMMIT' },
    ]);
    expect(standingIn(unrecorded(CALM, {}, SWEEPER), 0).operator).toBe('IDLE');
  });
});

describe('time bounds', () => {
  test('A bound of a child names that child, and a bound of the composite names none.', () => {
    const named = linesOf(runOf(CALM), 'bound.passed').map(({ bound, child }) => `${bound} ${child ?? 'composite'}`);
    expect(named).toEqual(
      expect.arrayContaining([
        'T_collect composite',
        'T_close composite',
        ...CHILDREN.map((each) => `T_abort ${each}`),
      ]),
    );
  });

  test('The first coordinator must have decided one answer and one retry after its deadline.', () => {
    expect(stepsOf(runOf({ ...CALM, coordinators: 2 }), 'bound T_collect')).toMatchObject([
      { stimulus: 'bound T_collect of coordinator', at: ACT.deadlineMs + TIMING.responseTime + TIMING.retry },
    ]);
  });

  test('That bound holds neither for a rogue coordinator nor for one that has crashed.', () => {
    expect(stepsOf(runOf(CALM, {}, 'reference+coordinator=rogue'), 'bound T_collect')).toEqual([]);
    expect(stepsOf(runOf(withFault('coordinatorCrash'), COORDINATOR_CRASHES), 'bound T_collect')).toEqual([]);
  });
});

function standingIn({ simulator }: ReturnType<typeof unrecorded>, index: number): Record<string, string> {
  const parties = simulator.partyStates(index);
  return Object.fromEntries(parties.map(({ party, table, state }) => [party, stateName(table.keys[state] ?? '[]')]));
}

describe('where the parties stand', () => {
  /** `pay` refuses the second composite, after the first one has committed. */
  const refusing = (scenario: Partial<CompositeScenario>, draft?: string) =>
    unrecorded(withFault('refusal', { composites: 2, ...scenario }), { 'prepare pay': [0, STRIKES] }, draft);

  test('Each composite has its own state of each party.', () => {
    const run = refusing({});
    const idle = { [SECOND_COORDINATOR_NAME]: 'IDLE', operator: 'IDLE' };
    const posted = Object.fromEntries(CHILDREN.map((child) => [child, 'EFFECTUATED']));
    expect(standingIn(run, 0)).toEqual({ ...idle, ...posted, coordinator: 'EFFECTUATED', log: 'COMMIT' });
    expect(standingIn(run, 1)).toEqual({
      ...idle,
      coordinator: 'ABORTED_CLOSED',
      pay: 'REJECTED.settled',
      book: 'RELEASED',
      notify: 'RELEASED',
      log: 'ABORT',
    });
  });

  test('AMB-22: Composites that share a register show the same state of the log.', () => {
    expect(standingIn(refusing({ sameId: true }, 'reference+cdl_key=id'), 1).log).toBe('COMMIT');
  });
});
