/**
 * A leg marks a message that it sends again with `retry: true`. The model checker has far fewer states if it treats
 * such a retry as the first message. That is sound only if the child reacts to both alike in every state, which the
 * functions here find out. In messages of other types, `retry` is ordinary data.
 */
import { type ChartReaction, type ChartState, ChartStates } from '../machine/chart-states.ts';
import type { CompleteTable } from '../machine/complete-table.ts';
import { eventsHandledBy } from '../machine/handlers.ts';
import { MachineRefused } from '../machine/machine-refused.ts';
import { type EventObject, eventKey, type RoleMachine } from '../machine/setup.ts';

const RETRIED_TYPES: readonly string[] = ['PREPARE', 'DECISION', 'ATTEMPT', 'COMPENSATE'];

export const isRetry = (event: EventObject): boolean =>
  RETRIED_TYPES.includes(event.type) && 'retry' in event && event.retry === true;

/**
 * The retry that may have been merged with this event, if there is one. The engines mark an event as a retry only if the child accepts its act
 * (the field `act`) and its handle is valid (`verification`), so a refused or failed one has none.
 */
export function retryOf(event: EventObject): EventObject | undefined {
  const { act = 'accepted', verification = 'ok', retry } = event as Readonly<Record<string, unknown>>;
  const canBeRetried = RETRIED_TYPES.includes(event.type) && act === 'accepted' && verification === 'ok';
  return canBeRetried && retry === undefined ? ({ ...event, retry: true } as EventObject) : undefined;
}

/** The message as it was sent the first time. */
export function withoutRetryFlag<Event extends EventObject>(event: Event): Event {
  if (!isRetry(event)) return event;
  const { retry: _, ...first } = event as Event & { readonly retry: true };
  return first as unknown as Event;
}

/** For each retry in an alphabet, its index and the index of the same message without `retry`. */
function retryPairsIn(alphabet: readonly EventObject[]): readonly (readonly [retry: number, first: number])[] {
  const keys = alphabet.map(eventKey);
  return alphabet.flatMap((event, retry) => {
    const first = isRetry(event) ? keys.indexOf(eventKey(withoutRetryFlag(event))) : -1;
    return first < 0 ? [] : [[retry, first] as const];
  });
}

/** Whether some state of a child's table reacts to a retry in another way than to the first message. */
export function tableTellsRetriesApart({ alphabet, states, rows }: CompleteTable): boolean {
  const reactions = new Map(rows.map(([row, ...reaction]) => [row, JSON.stringify(reaction)]));
  const reactionOf = (state: number, event: number): string | undefined =>
    reactions.get(state * alphabet.length + event);
  return retryPairsIn(alphabet).some(([retry, first]) =>
    states.some((_, state) => reactionOf(state, retry) !== reactionOf(state, first)),
  );
}

export const areSameChartReaction = (one: ChartReaction | null, other: ChartReaction | null): boolean =>
  one?.target === other?.target && JSON.stringify(one?.outputs) === JSON.stringify(other?.outputs);

/** A chart with data may have endlessly many states. If it has more than these, retries are kept apart. */
const MAX_SEARCHED_STATES = 1024;

/** The cached results of `chartTellsRetriesApart`. */
const cachedResults = new WeakMap<RoleMachine, boolean>();

/**
 * Whether a chart that cannot be made into a table reacts to a retry in another way than to the first message. The data
 * of the messages that a draft file adds is known only in a run, so they are tried without any. A state that only such
 * data reaches is missed here, and therefore the generic engine checks each state that it meets again.
 */
export function chartTellsRetriesApart(role: RoleMachine): boolean {
  return cachedResults.getOrInsertComputed(role, () => findsDifference(role));
}

function findsDifference(role: RoleMachine): boolean {
  const addedTypes = eventsHandledBy(role.machine).filter(
    (type) => !role.alphabet.some((event) => event.type === type),
  );
  const alphabet = [...role.alphabet, ...addedTypes.map((type) => ({ type }))];
  const chart = new ChartStates({ ...role, alphabet });
  const pairs = retryPairsIn(alphabet);
  const reactionTo = (state: ChartState, event: number): ChartReaction | null => {
    try {
      return chart.reaction(state, event);
    } catch (error) {
      /** A guard or an action has missed the data of its message. */
      if (error instanceof MachineRefused) return null;
      throw error;
    }
  };
  const reached = new Set([chart.initial]);
  for (const state of reached) {
    if (reached.size > MAX_SEARCHED_STATES) return true;
    if (pairs.some(([retry, first]) => !areSameChartReaction(reactionTo(state, retry), reactionTo(state, first))))
      return true;
    for (const event of alphabet.keys()) reached.add(reactionTo(state, event)?.target ?? state);
  }
  return false;
}
