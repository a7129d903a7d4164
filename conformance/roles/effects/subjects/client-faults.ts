/** What the client does to one request of an order, for each fault of the vocabulary. */

import { jsonText, parseExactly } from '../../../../io/exact-json.ts';
import { leavesOf } from '../../../../io/values.ts';
import type { ClientFaultName } from '../../../search/faults.ts';
import { allowed, isFirst, routeOf, type WritingVerb } from '../file/spec.ts';
import type { Heard } from '../verdict/events.ts';
import { needsId, type Order, type Session } from './session.ts';
import type { Stage } from './stage.ts';

export type ServiceFault = Exclude<ClientFaultName, 'kill-at-exit'>;

export interface Step {
  readonly stage: Stage;
  readonly session: Session;
  readonly order: Order;
  readonly verb: WritingVerb;
  /** The verb that begins the effect. */
  readonly first: WritingVerb;
  /** Begins another order, which is finished and judged like this one. */
  another?(): Order;
  /** Of an action: sends the one that undoes it, if that needs nothing of its answer. */
  readonly undo?: (() => Promise<void>) | undefined;
  /** Told if the key got a success for another payload. */
  acceptedOtherPayload(): void;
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
  const { payload } = session.message(order, verb);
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
  return allowed(names, step.stage.spec, step.order.effect);
}

/**
 * Sends the requests at the same moment. The first call that reaches a provider is held there until a second one does, so
 * that the requests overlap however fast the server is; `meanwhile` is sent during that time.
 */
export async function together(
  { stage, session }: Step,
  requests: readonly (readonly [Order, WritingVerb])[],
  meanwhile?: () => Promise<Heard>,
): Promise<void> {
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
    await Promise.race([overtaken, stage.pause(OVERTAKE_MS), ...further]);
  };
  await stage.provider.gated(gate, stage.until(Promise.all(sends.map((send) => send().answer))));
  await stage.until(Promise.all(further));
}

/** Does something while the request is open: when it reaches a provider, or a moment after it was sent. */
async function during({ stage, session, order, verb }: Step, act: (hangUp: () => void) => unknown): Promise<void> {
  const { answer, hangUp } = (await session.prepare(order, verb))();
  const hasProvider = stage.spec.services.length > 0;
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
    await stage.pause(20);
  };
  try {
    await stage.provider.gated(
      gate,
      stage.until(Promise.race([answer, hasProvider ? reached : stage.pause(MOMENT_MS)])),
    );
    await act(hangUp);
  } finally {
    finish();
  }
  await stage.until(answer);
}

interface ClientAct {
  applies(step: Step): boolean;
  /** It ends before the client clarifies the request's outcome, if that is still unclear. */
  act(step: Step): Promise<unknown>;
}

const always = (): boolean => true;
const canKill = ({ session }: Step): boolean => session.canKill;
const hasKey = ({ stage }: Step): boolean => stage.spec.key !== undefined;
const isLaterKeyed = (step: Step): boolean => hasKey(step) && !isFirst(step.verb);
const isDecision = ({ verb, order }: Step): boolean =>
  (verb === 'commit' || verb === 'abort') && routeOf(order.effect, opposite(verb)) !== undefined;

/** A list that counts a fixed text, and is not told the order, would count the effects of two orders for each. */
function tellsOrdersApart({ stage, order }: Step): boolean {
  const list = routeOf(order.effect, 'list');
  const isInVariable = Object.values(stage.spec.env ?? {}).some((text) => /^\{(order|id)\}$/.test(text));
  return list?.count === undefined || isInVariable || /\{order\}|\{id\}|:id\b/.test(JSON.stringify(list));
}

/** An act that follows the success of the request. */
const afterSuccess =
  (act: ClientAct['act']): ClientAct['act'] =>
  async (step) =>
    (await step.session.clarify(step.order, step.verb)) === 'ok' && act(step);

export const CLIENT_ACTS: Readonly<Record<ServiceFault, ClientAct>> = {
  overlap: {
    applies: ({ session, order, verb }) => session.mayRepeat(order, verb),
    act(step) {
      const { session, order, verb } = step;
      const request = [order, verb] as const;
      return together(step, [request, request], () => session.once(order, verb));
    },
  },
  repeat: { applies: always, act: afterSuccess(({ session, order, verb }) => session.once(order, verb)) },
  'overlap-other': {
    applies: (step) => step.another !== undefined && tellsOrdersApart(step),
    act: (step) =>
      together(step, [
        [step.order, step.verb],
        [step.another?.() ?? step.order, step.first],
      ]),
  },
  race: {
    applies: isDecision,
    act: (step) =>
      together(step, [
        [step.order, step.verb],
        [step.order, opposite(step.verb)],
      ]),
  },
  opposite: {
    applies: isDecision,
    act: afterSuccess(({ session, order, verb }) => session.once(order, opposite(verb))),
  },
  'other-payload': {
    applies: (step) => hasKey(step) && isFirst(step.verb) && otherPayload(step) !== undefined,
    act: afterSuccess(async (step) => {
      const { session, order, verb } = step;
      if ((await session.once(order, verb, { payload: otherPayload(step) })) === 'ok') step.acceptedOtherPayload();
    }),
  },
  'new-key': {
    applies: isLaterKeyed,
    act: afterSuccess(({ session, order, verb }) => session.once(order, verb, { key: `${order.name}-${verb}-again` })),
  },
  'repeat-late': {
    applies: isLaterKeyed,
    act: afterSuccess(({ session, order, first }) => session.once(order, first)),
  },
  overtaken: {
    applies({ stage, order, verb, undo }) {
      const abort = verb === 'prepare' ? routeOf(order.effect, 'abort') : undefined;
      return undo !== undefined || (stage.spec.version > 1 && abort !== undefined && !needsId(abort) && !abort.event);
    },
    async act({ session, order, verb, undo }) {
      if (undo !== undefined) await undo();
      else if ((await session.once(order, 'abort')) !== 'ok') delete order.heard.abort;
      await session.once(order, verb);
    },
  },
  'hang-up': { applies: always, act: (step) => during(step, (hangUp) => hangUp()) },
  restart: {
    applies: canKill,
    act: afterSuccess(async ({ stage, session, order, verb, isIntact }) => {
      await stage.kill();
      if ((await isIntact()) && session.mayRepeat(order, verb)) await session.once(order, verb);
    }),
  },
  'kill-during': {
    applies: canKill,
    act: (step) => during(step, () => step.stage.kill()).then(() => step.stage.until(step.stage.provider.idle())),
  },
};
