/** What the client does to one request of an order, for each fault of the vocabulary. */

import { jsonText, parseExactly } from '../../../../io/exact-json.ts';
import { leavesOf } from '../../../../io/values.ts';
import { CLIENT_FAULTS, type ClientFaultName } from '../../../search/faults.ts';
import { allowed, isFirst, routeOf, type WritingVerb } from '../file/spec.ts';
import type { Outcome } from '../history/events.ts';
import { type ClientOrder, needsId } from './client-order.ts';
import type { Session } from './session.ts';

export type ServiceFault = Exclude<ClientFaultName, 'kill-at-exit'>;

/** One request of an order, at which the client may inject a fault. */
export interface Step {
  readonly session: Session;
  readonly order: ClientOrder;
  readonly verb: WritingVerb;
  /** The verb that begins the effect. */
  readonly first: WritingVerb;
  /** Begins another order, which is finished and judged like this one. */
  another?(): ClientOrder;
  /** Of an action: sends the one that undoes it, if that needs nothing of its answer. */
  readonly undo?: (() => Promise<void>) | undefined;
  /** Whether what was acknowledged so far is still there. */
  isIntact(): Promise<boolean>;
}

/** How long a call to the provider is held for a second request to overtake it. */
const OVERTAKE_MS = 300;
/** Long enough for a request to be read, and too short for most to be answered. */
const MOMENT_MS = 1;

const opposite = (verb: WritingVerb): WritingVerb => (verb === 'commit' ? 'abort' : 'commit');

/** The payload with its first number raised by one; undefined if it has none. */
function otherPayload({ session, order, verb }: Step): unknown {
  const { payload } = session.requests.message(order, verb);
  if (!leavesOf(payload).some(([, value]) => typeof value === 'number')) return undefined;
  let isChanged = false;
  return parseExactly(jsonText(payload), (_, value) => {
    if (isChanged || typeof value !== 'number') return value;
    isChanged = true;
    return value + 1;
  });
}

export function faultsAt(step: Step): readonly ServiceFault[] {
  const names = (Object.keys(CLIENT_ACTS) as ServiceFault[]).filter((name) => CLIENT_ACTS[name].applies(step));
  return allowed(names, step.session.context.spec, step.order.effect);
}

export async function injectClientFault(fault: ServiceFault, step: Step): Promise<void> {
  step.session.context.log.noteInjection(fault, CLIENT_FAULTS[fault].text);
  await CLIENT_ACTS[fault].act(step);
}

/**
 * Sends the requests at the same moment. The first call that reaches a provider is held there until a second one does, so
 * that the requests overlap however fast the server is; `meanwhile` is sent during that time.
 */
export async function together(
  session: Session,
  requests: readonly (readonly [ClientOrder, WritingVerb])[],
  meanwhile?: () => Promise<Outcome>,
): Promise<void> {
  const { context } = session;
  const sends = [];
  for (const [order, verb] of requests) sends.push(await session.prepare(order, verb));
  const further: Promise<unknown>[] = [];
  let release: (() => void) | undefined;
  const gate = async () => {
    if (release !== undefined) return release();
    const overtaken = new Promise<void>((resolve) => {
      release = resolve;
    });
    const sent = meanwhile?.().catch(() => {});
    if (sent !== undefined) further.push(sent);
    await Promise.race([overtaken, context.pause(OVERTAKE_MS), ...further]);
  };
  await context.provider.gated(gate, context.until(Promise.all(sends.map((send) => send().answer))));
  await context.until(Promise.all(further));
}

/** Does something while the request is open: when it reaches a provider, or a moment after it was sent. */
async function during({ session, order, verb }: Step, act: (hangUp: () => void) => unknown): Promise<void> {
  const { context } = session;
  const { answer, hangUp } = (await session.prepare(order, verb))();
  const hasProvider = context.spec.services.length > 0;
  let arrive = () => {};
  const reached = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  let finish = () => {};
  const acted = new Promise<void>((resolve) => {
    finish = resolve;
  });
  // The provider waits for the act, or on a busy machine it would answer a program that is still being killed.
  const gate = async () => {
    arrive();
    await acted;
    await context.pause(20);
  };
  try {
    await context.provider.gated(
      gate,
      context.until(Promise.race([answer, hasProvider ? reached : context.pause(MOMENT_MS)])),
    );
    await act(hangUp);
  } finally {
    finish();
  }
  await context.until(answer);
}

interface ClientAct {
  applies(step: Step): boolean;
  /** It ends before the client clarifies the request's outcome, if that is still unclear. */
  act(step: Step): Promise<unknown>;
}

const always = (): boolean => true;
const canKill = ({ session }: Step): boolean => session.canKill;
const hasKey = ({ session }: Step): boolean => session.context.spec.key !== undefined;
const isLaterKeyed = (step: Step): boolean => hasKey(step) && !isFirst(step.verb);
const isDecision = ({ verb, order }: Step): boolean =>
  (verb === 'commit' || verb === 'abort') && routeOf(order.effect, opposite(verb)) !== undefined;

/** A list that counts a fixed text, and is not told the order, would count the effects of two orders for each. */
function tellsOrdersApart({ session: { context }, order }: Step): boolean {
  const list = routeOf(order.effect, 'list');
  const isInVariable = Object.values(context.spec.env ?? {}).some((text) => /^\{(order|id)\}$/.test(text));
  return list?.count === undefined || isInVariable || /\{order\}|\{id\}|:id\b/.test(JSON.stringify(list));
}

/** An act that follows the success of the request, or its acceptance for the worker. */
const afterSuccess =
  (act: ClientAct['act']): ClientAct['act'] =>
  async (step) => {
    const { session, order, verb } = step;
    const outcome = await session.sendUntilClear(order, verb);
    const isQueued = order.isPending === true && session.context.spec.worker !== undefined;
    return (outcome === 'ok' || isQueued) && act(step);
  };

const CLIENT_ACTS: Readonly<Record<ServiceFault, ClientAct>> = {
  overlap: {
    applies: ({ session, order, verb }) => session.mayRepeat(order, verb),
    act(step) {
      const { session, order, verb } = step;
      const request = [order, verb] as const;
      return together(step.session, [request, request], () => session.sendOnce(order, verb));
    },
  },
  repeat: { applies: always, act: afterSuccess(({ session, order, verb }) => session.sendOnce(order, verb)) },
  'overlap-other': {
    applies: (step) => step.another !== undefined && tellsOrdersApart(step),
    act: (step) =>
      together(step.session, [
        [step.order, step.verb],
        [step.another?.() ?? step.order, step.first],
      ]),
  },
  race: {
    applies: isDecision,
    act: (step) =>
      together(step.session, [
        [step.order, step.verb],
        [step.order, opposite(step.verb)],
      ]),
  },
  opposite: {
    applies: isDecision,
    act: afterSuccess(({ session, order, verb }) => session.sendOnce(order, opposite(verb))),
  },
  'other-payload': {
    applies: (step) => hasKey(step) && isFirst(step.verb) && otherPayload(step) !== undefined,
    act: afterSuccess((step) => step.session.sendOnce(step.order, step.verb, { payload: otherPayload(step) })),
  },
  'new-key': {
    applies: isLaterKeyed,
    act: afterSuccess(({ session, order, verb }) =>
      session.sendOnce(order, verb, { key: `${order.name}-${verb}-again` }),
    ),
  },
  'repeat-late': {
    applies: isLaterKeyed,
    act: afterSuccess(({ session, order, first }) => session.sendOnce(order, first)),
  },
  overtaken: {
    applies({ session: { context }, order, verb, undo }) {
      const abort = verb === 'prepare' ? routeOf(order.effect, 'abort') : undefined;
      return undo !== undefined || (context.spec.version > 1 && abort !== undefined && !needsId(abort) && !abort.event);
    },
    async act({ session, order, verb, undo }) {
      if (undo !== undefined) await undo();
      else if ((await session.sendOnce(order, 'abort')) !== 'ok') delete order.outcomes.abort;
      await session.sendOnce(order, verb);
    },
  },
  'hang-up': { applies: always, act: (step) => during(step, (hangUp) => hangUp()) },
  restart: {
    applies: canKill,
    act: afterSuccess(async ({ session, order, verb, isIntact }) => {
      /** In the middle of a job, only luck would say where the kill hits the worker. */
      await session.awaitWorker();
      await Promise.all([session.context.processes.kill(), session.context.workers.kill()]);
      await session.awaitWorker();
      if ((await isIntact()) && session.mayRepeat(order, verb)) await session.sendOnce(order, verb);
    }),
  },
  'kill-during': {
    applies: canKill,
    async act(step) {
      const { context } = step.session;
      await during(step, () => context.killCaller(undefined));
      await context.until(context.provider.idle());
    },
  },
};
