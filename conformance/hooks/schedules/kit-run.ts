/** The generated schedules: the kit itself takes children through the hooks, with faults before the hooks and behind them. */

import * as z from 'zod';
import { Issuer } from '../../harness/played/issuer.ts';
import { NAMED_KEYS } from '../../harness/played/keys.ts';
import type { ScheduleGenerator } from '../../harness/search/generator.ts';
import type { Injector } from '../../harness/search/injector.ts';
import { sleep } from '../../io/clock.ts';
import { hooksOf } from '../../kit/hooks/open.ts';
import type { Heard } from '../../kit/hooks/wire.ts';
import type { HookCall, HookName } from '../../kit/sink/hooks.ts';
import { ReferenceSink } from '../../kit/sink/reference-sink.ts';
import { defineCase, type HooksCase } from '../cases/cases.ts';
import { expectServiceInUse } from '../cases/request-faults.ts';
import { expectStoresInUse } from '../cases/store-faults.ts';
import { applicable, FAULTS_IN_STORES, SCHEDULED_REQUEST_FAULTS } from '../interruptions/table.ts';
import type { Order } from '../record/history.ts';
import type { Learnt } from '../record/learnt.ts';
import { RETRY_DELAYS_MS } from '../record/retries.ts';
import { endOrder, expectReleased } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { DrawnFaults, hasWait, WAIT } from './drawn-faults.ts';

const scenarioSchema = z.strictObject({
  decisions: z
    .array(z.enum(['COMMIT', 'ABORT']))
    .min(1)
    .max(4),
});
type Scenario = z.infer<typeof scenarioSchema>;

export const WIRE_FAULTS = {
  'answer-lost': { text: 'the answer of the hook did not reach the kit' },
  'call-late': { text: 'the call reached the hook after all others' },
  restart: { text: 'the hooks were killed before the call', kills: true },
} as const;
/** Of the kit's clock, after which the faults have stopped. */
const [RETRIES, RETRY_MS] = [6, 2_000];

/** The kit takes a new key for each try, so hooks that are never done at the first call for a key can promise nothing. */
async function expectToReserve(trial: HooksTrial): Promise<void> {
  for (const pause of RETRY_DELAYS_MS) {
    await sleep(pause);
    const order = trial.driver.newOrder({});
    const { outcome } = await trial.calls.once('reserve', order);
    await endOrder(trial, order, 'release');
    if (outcome === 'done') return;
  }
  trial.verdict.report(
    { hook: 'reserve', code: 'hooks/never-clear', saw: 'reserve never returned "done" at the first call for a key' },
    undefined,
    true,
  );
}

async function play(trial: HooksTrial, { decisions }: Scenario, injector: Injector<string>): Promise<void> {
  const orders = decisions.map((_, index) => trial.driver.newOrder(index === 0 ? undefined : {}));
  await trial.driver.prepare();
  const drawn = await DrawnFaults.begin(trial, injector);
  const late: (() => Promise<unknown>)[] = [];
  const wireFaults = Object.keys(WIRE_FAULTS).filter((name) => name !== 'restart' || trial.canKill);
  const carry = async (hook: HookName, call: HookCall): Promise<Heard> => {
    const order = Object.assign(orders.find(({ name }) => name === call.childId) as Order, { call });
    const fault = injector.at(`${order.name} ${hook}`, wireFaults) as keyof typeof WIRE_FAULTS | undefined;
    if (fault === 'restart') await trial.driver.kill();
    if (fault === 'call-late') late.push(() => trial.calls.once(hook, Object.assign(order, { call })));
    const faults = applicable(SCHEDULED_REQUEST_FAULTS, trial, hook);
    const plan = () => {
      const due = injector.at(
        `${order.name} request of ${hook}`,
        faults.map(({ name }) => name),
      );
      return faults.find(({ name }) => name === due)?.fault;
    };
    const heard =
      fault === 'call-late'
        ? undefined
        : ((await drawn.before(hook, order)) ?? (await trial.calls.once(hook, order, plan)));
    if (heard !== undefined && fault !== 'answer-lost') return heard;
    trial.driver.note(
      'fault',
      `the kit gets no answer from ${hook.toLowerCase()} for ${order.name}${heard ? '' : ': the call is still on its way'}`,
      order,
    );
    return { outcome: 'unknown' };
  };
  /** One call at a time, so that a schedule repeats. The kit would take a breach for `unknown`, so it is kept here. */
  let turn: Promise<unknown> = Promise.resolve();
  const hooks = hooksOf({ where: trial.setup.program.where, isPostOnly: !trial.canReserve }, (hook, call) => {
    const heard = turn.then(() => carry(hook, call));
    turn = heard;
    return heard;
  });
  const log = new Map<string, string>();
  const read = async (_: string, params: object) => ({
    value: log.get(Object(params).compositeId) ?? 'EMPTY',
    registerId: 'log',
  });
  const kit = new ReferenceSink({ dataDir: '', disk: new Map(), call: read, notify: () => {} }, hooks);
  const ask = (method: string, params: object): Promise<Record<string, unknown>> =>
    kit
      .handle(method, params)
      .then(Object, () => ({}))
      .finally(() => turn);
  const issuer = new Issuer(String((await ask('initialize', { now: 0, keys: NAMED_KEYS })).sinkId), trial.name);
  const children = orders.flatMap(
    ({ name, call }) => issuer.composite(0, { childId: name, acts: [call.act] }).children,
  );
  for (const [index, child] of children.entries()) {
    await ask('sink.stage', child);
    const isPrepared = !trial.canReserve || (await ask('sink.prepare', child)).decision === 'PREPARED';
    if (!isPrepared && injector.struck.length === 0) await expectToReserve(trial);
    log.set(child.compositeId, isPrepared ? (decisions[index] ?? 'ABORT') : 'ABORT');
  }
  const isCommitted = ({ compositeId }: { readonly compositeId: string }): boolean => log.get(compositeId) === 'COMMIT';
  for (const child of children) await ask(isCommitted(child) ? 'sink.commit' : 'sink.abort', child);
  for (let retry = 0; retry < RETRIES; retry++) await ask('clock.advance', { ms: RETRY_MS });
  const released = trial.canReserve ? orders.filter(({ call }) => !isCommitted(call)) : [];
  for (const order of orders)
    if (isCommitted(order.call) || released.includes(order))
      await endOrder(trial, order, released.includes(order) ? 'release' : 'post');
  for (const arrive of late) await arrive();
  for (const order of released) await expectReleased(trial, order, 'hooks/overtaken');
}

export const KIT_GENERATOR: ScheduleGenerator<Scenario, HooksCase, Learnt> = {
  scenario: scenarioSchema,
  faults: {
    ...Object.fromEntries(SCHEDULED_REQUEST_FAULTS.map(({ name, text }) => [name, { text }])),
    ...WIRE_FAULTS,
  },
  givenFaults: {
    ...FAULTS_IN_STORES,
    [WAIT.fault]: { text: 'almost all the time of the reservation passed' },
  },
  defaultRuns: () => 24,
  bases: ({ canReserve }) => [{ decisions: canReserve ? ['COMMIT', 'ABORT'] : ['COMMIT'] }],
  draw: (dice, { canReserve }) => ({
    decisions: Array.from({ length: 4 }, () => (canReserve && dice.chance(0.5) ? 'ABORT' : 'COMMIT')),
  }),
  smaller: ({ decisions }) => (decisions.length === 1 ? [] : [{ decisions: decisions.slice(0, -1) }]),
  caseOf: (scenario, injector) => ({
    ...defineCase('kit', `The kit takes children to ${scenario.decisions.join(', ')}.`, [], async (trial) => {
      const playing = play(trial, scenario, injector);
      await (injector.stepsAt(/ statement /).length > 0 ? expectStoresInUse(trial, playing) : playing);
      const hasPaid = trial.driver.history.orders.some(({ phase }) => phase === 'posted');
      if (hasPaid && injector.stepsAt(/ request of /).length > 0) expectServiceInUse(trial);
    }),
    skipsTime: hasWait(injector),
  }),
};
