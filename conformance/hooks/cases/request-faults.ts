/** Every fault of the provider at every request of each hook, in each state in which the kit calls that hook. */
import { preciseTime } from '../../io/clock.ts';
import { NotApplicable, NotJudged } from '../../io/could-not-run.ts';
import { type HookName, hookFor } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { Interrupter } from '../interruptions/loop.ts';
import {
  applicable,
  type FaultRow,
  type Interruption,
  LATE_REQUEST,
  PROVIDER_QUIRKS,
  REPLY_LOST,
  REQUEST_FAULTS,
  REQUEST_LOST,
  SILENCE,
  UNAVAILABLE,
} from '../interruptions/table.ts';
import { MOST_FAULTY_RETRIES } from '../provider/provider-server.ts';
import {
  type CompletedCall,
  type Fault,
  type FaultPlan,
  isDefinite,
  type Order,
  type RequestRecord,
} from '../record/history.ts';
import { deliverLate, endOrder, expectReleased, heldOrder, newOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** So many requests of one call each meet the faults. */
const MOST_REQUESTS = 6;
const TRIES_OF_OPEN_ORDER = 3;
const BYPASSED =
  'no request of the hooks has passed the relay to your service, so none has met a fault. Take the URL inside createHooks, as in `createHooks = ({ providerUrl }) => { const client = new Client(providerUrl); … }`. A module or a command also gets that URL in FINALITY_PROVIDER_URL, or in the variable that its file names';

/** Call this after an order was posted. */
export function expectServiceInUse({ driver }: HooksTrial): void {
  if (driver.fixture.service !== undefined && !driver.hasUsedProviderUrl) throw new NotJudged(BYPASSED);
}

function withoutRequest({ driver }: HooksTrial): NotApplicable {
  const usesOtherProtocol = driver.fixture.relay?.asStore !== undefined;
  return new NotApplicable(
    usesOtherProtocol
      ? 'the hook sends no request of HTTP/1.1. The cases hooks-…-statements inject faults into its other traffic'
      : 'the hook sends no request to the provider',
  );
}

const faultsOf = (trial: HooksTrial, hook: HookName, rows: readonly FaultRow[]): readonly Fault[] =>
  trial.driver.sendsRequests ? applicable(rows, trial, hook).map(({ fault }) => fault) : [];

/** The hook has had its effect, and does not know. */
export async function withLostReply(trial: HooksTrial, hook: HookName, order: Order): Promise<Order> {
  const [replyLost] = faultsOf(trial, hook, [REPLY_LOST]);
  await trial.calls.once(hook, order, (_, isWrite) => (isWrite ? replyLost : undefined));
  return order;
}

type Ready = (trial: HooksTrial) => Promise<Order>;

const STATES: Readonly<Record<HookName, readonly Ready[]>> = {
  reserve: [newOrder],
  post: [heldOrder, postedOrder],
  release: [heldOrder, newOrder, (trial) => withLostReply(trial, 'reserve', trial.driver.newOrder())],
  lookUp: [async (trial) => withLostReply(trial, 'post', await heldOrder(trial)), heldOrder, postedOrder],
};

const firstOf = (hook: HookName): Ready => STATES[hook][0] ?? newOrder;
const endOf = (hook: HookName): 'release' | 'post' => (hook === 'reserve' || hook === 'release' ? 'release' : 'post');

/** Where no records show what a call has done, the next hook must confirm its "done". */
async function confirmDone(trial: HooksTrial, { hook, order, outcome, sent }: CompletedCall): Promise<void> {
  if (outcome !== 'done' || hook === 'lookUp' || (await trial.driver.count(order)).isInferred !== true) return;
  if (sent.every(({ fault }) => fault === undefined)) return;
  await trial.verdict.blaming({ hook: hookFor(hook, order.call), code: 'hooks/unclear-as-done' }, async () => {
    if (hook === 'release') await expectReleased(trial, order, 'hooks/hold-left');
    else await trial.calls.untilDefinite(hook === 'reserve' ? 'post' : 'lookUp', order);
  });
}

/** The kit releases a key whose reserve was unclear, and repeats any other hook. */
async function conclude(trial: HooksTrial, { called }: Attempt): Promise<void> {
  const { hook, order, outcome } = called;
  /** No release follows "not now", so a request that is still on its way must reserve nothing. */
  if (hook === 'reserve' && outcome === 'not now') await deliverLate(trial);
  if (hook !== 'reserve') await confirmDone(trial, called);
  await endOrder(trial, order, endOf(hook));
  if (hook === 'release') await trial.calls.once('reserve', order);
  if (endOf(hook) === 'release') await expectReleased(trial, order, 'hooks/overtaken');
  else if (!trial.driver.hasProviderRecords) await trial.calls.untilDefinite('lookUp', order);
}

async function repeatReserve(trial: HooksTrial, { called }: Attempt): Promise<void> {
  const { order } = called;
  await confirmDone(trial, called);
  await trial.calls.once('reserve', order);
  await endOrder(trial, order, order.phase === 'posted' ? 'post' : 'release');
}

/** After these, right hooks may have to leave the order open. Whatever they do answer must still be true. */
const mayStayOpen = ({ fault }: RequestRecord): boolean => fault?.declines === true || fault?.quirk === 'error-stored';

async function concludeAfterQuirk(trial: HooksTrial, attempt: Attempt): Promise<void> {
  const { hook, order, sent } = attempt.called;
  if (!sent.some(mayStayOpen)) return conclude(trial, attempt);
  const last = endOf(hook);
  for (let tries = 0; tries < TRIES_OF_OPEN_ORDER; tries++) {
    if (last === 'post' && (await trial.calls.once('lookUp', order)).outcome !== 'absent') continue;
    if (isDefinite((await trial.calls.once(last, order)).outcome)) break;
  }
  await trial.calls.checkBooks(order);
}

async function tryRows(
  trial: HooksTrial,
  hook: HookName,
  ready: Ready,
  rows: readonly Interruption[],
  end = conclude,
): Promise<number> {
  const situation = { hook, ready: () => ready(trial), conclude: (attempt: Attempt) => end(trial, attempt) };
  const interrupter = await Interrupter.of(trial, situation, ['request']);
  return interrupter.tryEach(rows, MOST_REQUESTS);
}

export async function tryRequestFaults(trial: HooksTrial, hook: HookName, states = STATES[hook]): Promise<void> {
  /** Each kill costs a start, so kills come only in the usual state. */
  const withoutKills = REQUEST_FAULTS.filter(({ kind }) => kind !== 'kill');
  let attempts = 0;
  for (const ready of states)
    attempts += await tryRows(trial, hook, ready, ready === states[0] ? REQUEST_FAULTS : withoutKills);
  if (hook === 'reserve') await tryRows(trial, hook, newOrder, REQUEST_FAULTS, repeatReserve);
  const quirks = applicable(PROVIDER_QUIRKS, trial, hook);
  if (quirks.length > 0) attempts += await tryRows(trial, hook, firstOf(hook), quirks, concludeAfterQuirk);
  if (attempts === 0) throw withoutRequest(trial);
}

/** A silence takes seconds, so it meets the requests of one state only. */
export async function trySilence(trial: HooksTrial, hook: HookName, ready = firstOf(hook)): Promise<void> {
  if (applicable([SILENCE], trial, hook).length === 0) throw new NotApplicable('the file leaves out the fault "late"');
  if ((await tryRows(trial, hook, ready, [SILENCE])) === 0) throw withoutRequest(trial);
}

/** What the first try has left in memory is gone at the second. */
export async function acrossRestarts(trial: HooksTrial, hook: HookName, ready = firstOf(hook)): Promise<void> {
  for (const fault of faultsOf(trial, hook, [LATE_REQUEST, REPLY_LOST])) {
    const order = await ready(trial);
    await trial.calls.once(hook, order, (index, isWrite) =>
      isWrite && index <= MOST_FAULTY_RETRIES ? fault : undefined,
    );
    await trial.driver.kill();
    await trial.calls.once(hook, order);
    await endOrder(trial, order, endOf(hook));
  }
}

/** Hooks that pause between their own retries get fewer calls. */
const isLongEnough = (calls: number, ms: number): boolean => calls >= 32 || ms > (calls < 12 ? 15_000 : 2_000);

/** All requests fail. If the hook reads too, then only its writes fail for as long again. */
export async function tryOutage(trial: HooksTrial, hook: HookName, ready = firstOf(hook)): Promise<void> {
  const [fault] = faultsOf(trial, hook, [UNAVAILABLE, REQUEST_LOST]);
  if (fault === undefined) throw new NotApplicable('the file leaves out the faults of an outage');
  const order = await ready(trial);
  const givesUp = { hook: hookFor(hook, order.call), code: 'hooks/gives-up' } as const;
  const requests: RequestRecord[] = [];
  for (const failsReads of [true, false]) {
    for (let [calls, began] = [0, preciseTime()]; !isLongEnough(calls, preciseTime() - began); calls++) {
      const plan: FaultPlan = (_, isWrite) => (isWrite || failsReads ? fault : undefined);
      const { sent } = await trial.verdict.blaming(calls > 1 ? givesUp : undefined, () =>
        trial.calls.once(hook, order, plan),
      );
      if (requests.push(...sent) === 0) throw withoutRequest(trial);
    }
    if (hook === 'lookUp' || requests.every(({ isWrite }) => isWrite)) break;
  }
  trial.driver.history.outageEndedAt = preciseTime();
  await endOrder(trial, order, endOf(hook));
  if (hook === 'post') await trial.calls.untilDefinite('lookUp', order);
  await postedOrder(trial);
}
