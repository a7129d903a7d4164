/**
 * Makes the accounts that `check.ts` gives to the rules. An *account* sets what happened to one effect of one order beside what the client was led to expect.
 * For example: the provider has applied `charge` for order 1, and the client expects it to be reverted, because the program reported failure. Most rules only
 * compare these two sides. An effect with `at` lies at that provider, and one without lies in the program's own records.
 *
 * An operation *claims* a state for an effect. An event of the type `late` is the moment at which an earlier call takes effect after all.
 * `hasErrorStoredUnderKey` says that a provider has stored a 500 under a key, so that no retry can learn the outcome. `recover` is the file's repair command.
 */
import { type EffectSpec, formOf, routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import {
  callsIn,
  changesIn,
  type EffectChange,
  type Event,
  requestsFor,
} from '../../../conformance/harness/events/events.ts';
import { hasErrorStoredUnderKey, isCallByProgram } from '../history/calls.ts';
import { countsOf, stateOf, withoutAllowedCopies } from '../history/counts.ts';
import {
  type CountedOrder,
  isOutcomeStillUnknown,
  operationsFor,
  type RecordsSnapshot,
  type RunHistory,
  recordIn,
  snapshotAt,
} from '../history/history.ts';
import { acknowledgedCommitAndAbort } from './decisions.ts';
import { type Expectation, type Expected, expectationOf } from './expectations.ts';
import { operationsAsPromised } from './outcomes.ts';
import { whyExpectedText } from './promise-text.ts';

export interface Account {
  readonly order: CountedOrder;
  readonly effect: EffectSpec;
  /** True if the changes were counted at a provider. Otherwise they are what the program's own records say: a book, or a `list`. */
  readonly isAtProvider: boolean;
  /** The program's calls to the provider for this effect and order. */
  readonly events: readonly Event[];
  /** What has happened to the effect. */
  readonly changes: readonly EffectChange[];
  /** The state in which the effect must end. */
  readonly expected: Expected;
  /** Why that state is expected, as a clause: "the program reported failure". */
  readonly promise: string;
  /** The client never learnt the outcome, so the expectation comes from the program's own list. */
  readonly isExpectedByList?: true;
}

/** Returns the accounts of a run. For each order, those at providers come first. `check.ts` ranks violations by this order. */
export function accountsOf(spec: Spec, history: RunHistory): readonly Account[] {
  return history.orders.flatMap((order) => {
    const counted = [...spec.effects, ...spec.books].filter(({ name }) => order.effects.includes(name));
    const atProviders = order.isAmbiguous ? [] : counted.filter(({ at }) => at !== undefined);
    const wasRead = ({ name }: EffectSpec) => recordIn(snapshotAt('end', history), name, order) !== undefined;
    const inOwnRecords = counted.filter((effect) => effect.at === undefined && wasRead(effect));
    return [...atProviders, ...inOwnRecords].map((effect) => accountOf(order, effect, spec, history));
  });
}

function accountOf(order: CountedOrder, effect: EffectSpec, spec: Spec, history: RunHistory): Account {
  const isAtProvider = effect.at !== undefined;
  const events = isAtProvider ? history.events.filter((event) => isCallFor(effect, order, event)) : [];
  const changes = changesAt(snapshotAt('end', history), order, effect, history);
  const expectation = expectationFor(order, effect, spec, history);
  const account = { order, effect, isAtProvider, events, changes };
  if (effect.optional === true) return { ...account, expected: 'open', promise: '' };
  const byList =
    isAtProvider && expectation.state === 'open' ? expectedByList(order, events, spec, history) : undefined;
  if (byList !== undefined) return { ...account, ...byList, isExpectedByList: true };
  const expected = enforceableState(expectation, order, effect, spec, history);
  return { ...account, expected, promise: whyExpectedText(expectation, effect, spec) };
}

const isAbout = (effect: EffectSpec, order: CountedOrder, about: { effect: string | null; subject: string }): boolean =>
  about.effect === effect.name && (order.name === null || about.subject === order.name);

function isCallFor(effect: EffectSpec, order: CountedOrder, event: Event): boolean {
  if (event.type === 'note') return false;
  const call = event.type === 'late' ? event.call : event;
  return isCallByProgram(call) && isAbout(effect, order, call);
}

/**
 * Returns what had happened to the effect when the snapshot was taken. At a provider, the snapshot `end` stands for all events. `withoutAllowedCopies` removes
 * the duplicates that `atLeastOnce` permits.
 */
export function changesAt(
  snapshot: RecordsSnapshot | undefined,
  order: CountedOrder,
  effect: EffectSpec,
  history: RunHistory,
): readonly EffectChange[] {
  if (effect.at === undefined)
    return withoutAllowedCopies(effect, recordIn(snapshot, effect.name, order)?.changes ?? []);
  const events = snapshot?.moment === 'end' ? history.events : history.events.slice(0, snapshot?.eventCount);
  const changes = events.flatMap(changesIn).filter((change) => isAbout(effect, order, change) && !change.isRest);
  return withoutAllowedCopies(effect, changes);
}

/** A partial capture leaves a remainder of a hold (`isRest`), which the account's `changes` omit. This returns the last change of each remainder. */
export function holdRemaindersOf({ effect, order }: Account, { events }: RunHistory): readonly EffectChange[] {
  const changes = events.flatMap(changesIn).filter((change) => isAbout(effect, order, change));
  const lastChanges = new Map(changes.map((change) => [change.id, change]));
  return [...lastChanges.values()].filter(({ isRest }) => isRest);
}

function expectationFor(order: CountedOrder, effect: EffectSpec, spec: Spec, history: RunHistory): Expectation {
  const operations = operationsAsPromised(order, spec, history);
  /** A commit and an abort that both succeeded promise nothing, and EFFECT-EXCLUSIVE reports them. */
  const nameOfHold = formOf(spec) === 'resource' ? operations[0]?.name : effect.name;
  if (nameOfHold !== undefined && acknowledgedCommitAndAbort(nameOfHold, order, spec, history) !== undefined)
    return { state: 'open' };
  const start = snapshotAt('start', history);
  const initial = start === undefined ? 'gone' : stateOf(changesAt(start, order, effect, history));
  return expectationOf(effect.name, initial, operations, spec);
}

/** Adjusts an expectation to what can fairly be demanded: a hold may be invisible or may expire, and a customer may not pay. */
function enforceableState(
  { state }: Expectation,
  order: CountedOrder,
  effect: EffectSpec,
  spec: Spec,
  history: RunHistory,
): Expected {
  /** Without faults, a script that claims only to have ended must have done everything. */
  if (state === 'settled' && formOf(spec) === 'script' && history.isFaultless) return 'stands';
  if (state !== 'held' && state !== 'stands') return state;
  if (formOf(spec) === 'actions' && mayNeverHavePaid(order, history)) return 'open';
  if (state === 'stands') return state;
  if (!showsHolds(effect, spec)) return 'open';
  return mayHaveExpired(order, effect, history) ? 'uncommitted' : 'held';
}

/**
 * No response can promise that a customer pays on a payment page. The simulated customer does not pay under the fault
 * `needs-action`, nor on a page of which the harness cannot tell the order.
 */
function mayNeverHavePaid(order: CountedOrder, { events }: RunHistory): boolean {
  const pages = callsIn(events).filter(({ isPage }) => isPage);
  return pages.some(({ fault, subject }) => order.isAmbiguous || (fault === 'needs-action' && subject === order.name));
}

/** A hold may expire while time passes, if it was there before. */
function mayHaveExpired(order: CountedOrder, effect: EffectSpec, history: RunHistory): boolean {
  if (history.hasClockJumped) return true;
  const beforeClock = history.snapshots.filter(({ moment }) => moment === 'idle' || moment === 'before-clock');
  return beforeClock.some((snapshot) => stateOf(changesAt(snapshot, order, effect, history)) === 'held');
}

/** Whether the harness can see that this effect is held. A resource's hold is in the program, and need not exist at its providers. */
function showsHolds(effect: EffectSpec, spec: Spec): boolean {
  if (formOf(spec) === 'resource') return effect.at === undefined;
  return (effect.at === undefined ? routeOf(effect, 'list')?.held : routeOf(effect, 'prepare')) !== undefined;
}

/**
 * What is expected at a provider if the client never learnt the outcome for a resource. Once `recover` has run, or the work behind
 * a pending response is over, the provider must agree with what the program lists. `calls` are those to that provider.
 */
function expectedByList(
  order: CountedOrder,
  calls: readonly Event[],
  spec: Spec,
  history: RunHistory,
): Pick<Account, 'expected' | 'promise'> | undefined {
  const operations = operationsFor(order, history);
  const resource = formOf(spec) === 'resource' ? operations[0]?.name : undefined;
  const listed = recordIn(snapshotAt('end', history), resource ?? '', order);
  const isWorkOver = history.hasRecovered || operations.some(({ isPending }) => isPending);
  if (listed === undefined || !isWorkOver || !operations.some(isOutcomeStillUnknown) || hasErrorStoredUnderKey(calls))
    return undefined;
  const programLists = `${history.hasRecovered ? 'after "recover"' : 'in the end'} the program lists`;
  const { held, stands } = countsOf(listed.changes);
  if (stands > 0) return { expected: 'stands', promise: `${programLists} ${resource} as done` };
  if (held === 0) return { expected: 'gone', promise: `${programLists} no ${resource} that stands` };
  /** The resource is listed as held. That rules out only what was applied for its commit, since the prepare may apply an effect too. */
  if (!wasAppliedAfterCommitRequest(order, calls, history)) return undefined;
  return { expected: 'uncommitted', promise: `${programLists} ${resource} as only held` };
}

function wasAppliedAfterCommitRequest(order: CountedOrder, calls: readonly Event[], { events }: RunHistory): boolean {
  const commit = requestsFor(order.name, events).find(({ verb }) => verb === 'commit');
  const applying = calls.find((event) => changesIn(event).some(({ to }) => to === 'stands'));
  return commit !== undefined && applying !== undefined && events.indexOf(commit) < events.indexOf(applying);
}
