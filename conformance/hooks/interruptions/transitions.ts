/**
 * Brings real orders into the states of the machine (`../order/machine.ts`), by calling the hooks along the *path* of events that leads there. For example,
 * the path `['reserve', 'lookUp']` gives a held order that was looked up. `trial.calls.once` makes one checked call, and `untilDefinite` retries until the
 * response is definite.
 */
import type { HookName } from '../../kit/sink/hooks.ts';
import { type Charge, newAccount } from '../money/accounts.ts';
import { isCall, type OrderEvent, type Transition } from '../order/machine.ts';
import type { Order } from '../record/facts.ts';
import { reversalOf } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { type Abilities, abilitiesOf } from './abilities.ts';
import { applicableRows, hasHook, REPLY_LOST } from './table.ts';

const USUAL_AMOUNT = 1_900;

/** True if the suite can bring this event about for these hooks. */
function canHappen({ canReserve, showsFreeFunds, hasInvariant }: Abilities, event: OrderEvent): boolean {
  /** An invariant may rely on the usual funds of an account. */
  if (event === 'lack of funds') return canReserve && showsFreeFunds && !hasInvariant;
  /** Only `hooks-time` lets holds expire. */
  if (event === 'expiry') return false;
  return canReserve || (event !== 'release' && event !== 'lost reply to reserve');
}

/**
 * Leaves out what cannot happen to these hooks. Without a ledger or a simulated provider, orders come out of the vendor's stock, and are too scarce for the
 * states after a lookup.
 */
export function possibleTransitions(abilities: Abilities, transitions: readonly Transition[]): readonly Transition[] {
  const usesStock = !abilities.hasLedger && !abilities.hasProviderRecords;
  return transitions
    .filter(({ call, path }) => hasHook(call)(abilities) && path.every((event) => canHappen(abilities, event)))
    .filter(({ path }) => !usesStock || !path.includes('lookUp'))
    .map((each) => ({ ...each, rivals: each.rivals.filter(({ call }) => hasHook(call)(abilities)) }));
}

/** Calls the hook, and loses the replies to its writes. The call has then had its effect, but the hooks cannot know that. */
async function withLostReply(trial: HooksTrial, hook: HookName, order: Order): Promise<void> {
  const [row] = trial.driver.sendsRequests ? applicableRows([REPLY_LOST], abilitiesOf(trial), hook) : [];
  await trial.calls.once(hook, order, (_, isWrite) => (isWrite ? row?.fault : undefined));
}

/**
 * Returns a further order of the current trace (the calls that a report shows) that can take this path. For `lack of funds`, its account gets half of its
 * amount, and `mayBeRefusedAt` becomes `reserve`.
 */
export function orderForPath(
  { driver }: HooksTrial,
  path: readonly OrderEvent[],
  kind?: Pick<Order, 'isHelper'>,
): Order {
  const amount = path.includes('lack of funds') ? driver.accounts?.scale.amountFor(USUAL_AMOUNT) : undefined;
  if (amount === undefined) return driver.furtherOrder({}, undefined, kind);
  const order = driver.furtherOrder({}, { amount, account: newAccount(Math.floor(amount / 2)) }, kind);
  driver.history.add({ type: 'may lack funds', order, at: 'reserve' });
  return order;
}

/**
 * Applies the events, and returns the order or its reversal. An order that lacks funds may get "not now" forever, and one of post-only hooks begins as if it
 * were held.
 */
export async function applyEvents(trial: HooksTrial, first: Order, path: readonly OrderEvent[]): Promise<Order> {
  let order = first;
  for (const event of path) {
    if (event === 'reserve' && !trial.canReserve) continue;
    if (event === 'reversal') order = reversalOf(trial, order);
    else if (event === 'lost reply to reserve') await withLostReply(trial, 'reserve', order);
    else if (event === 'lost reply to post') await withLostReply(trial, 'post', order);
    else if (event === order.mayBeRefusedAt) await trial.calls.once(event, order);
    else if (isCall(event)) await trial.calls.untilDefinite(event, order);
  }
  return order;
}

/** Begins a new trace with an order in the state of this transition. It has the account and the amount of `charge`, unless it must lack funds. */
export function orderIn(trial: HooksTrial, { path }: Pick<Transition, 'path'>, charge?: Charge): Promise<Order> {
  trial.driver.beginTrace();
  const hasSize = charge !== undefined && !path.includes('lack of funds');
  return applyEvents(trial, hasSize ? trial.driver.furtherOrder({}, charge) : orderForPath(trial, path), path);
}

/** Returns the only call that can still end the order, or `preferred` if both can. */
export function hookThatEnds({ phase, mayBeRefusedAt }: Order, preferred: 'post' | 'release'): 'post' | 'release' {
  if (phase === 'posting' || phase === 'posted') return 'post';
  return phase === 'releasing' || phase === 'released' || mayBeRefusedAt === 'reserve' ? 'release' : preferred;
}
