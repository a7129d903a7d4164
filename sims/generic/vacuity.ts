/**
 * Asks after a pass whether each `always` property could have failed at all. A property that compares a misspelt value, for example, is true in every
 * state. Each property is tried on made-up states, which mix the states that the parties have reached and change their values (`MadeUp` draws those
 * values at random). An observer is tried on made-up events. That is only a sample, so the result is a warning.
 *
 * `literals` are the strings and numbers in the model's source. An observer's event `got.TYPE` says that a party has acted on an event of that type.
 */
import { literalsIn } from '../../model/machine/written-parts.ts';
import { MadeUp } from '../../model/system/compiler/made-up.ts';
import { randomObserverTrial } from '../../model/system/compiler/made-up-events.ts';
import { eventsInBundle } from '../../model/system/compiler/observed-events.ts';
import type { Observer } from '../../model/system/compiler/observer.ts';
import { dataText } from '../../model/system/data.ts';
import type { ModelProperty, PartyView } from '../../model/system/model.ts';
import { SeededChoices } from '../run/choices.ts';
import { CRASH, type ModelTables } from './tables.ts';

const TRIES = { ofProperty: 2_000, ofObserver: 300 };
/** The labels for what a condition may read of a party beside the fields of its context. */
const [STATE, IS_UP] = ['the state', '`isUp`'];

/** Turns the state path `a.b` into the XState value `{ a: 'b' }`. The other regions of a parallel state stay as they are in `value`. */
function valueAt([first = '', ...rest]: readonly string[], value: unknown): unknown {
  if (rest.length === 0) return first;
  const regions = typeof value === 'object' && first in Object(value) ? Object(value) : {};
  return { ...regions, [first]: valueAt(rest, regions[first]) };
}

function remembered<Value>(answers: Map<string, unknown>, question: string, answer: () => Value): Value {
  if (!answers.has(question)) answers.set(question, answer());
  return answers.get(question) as Value;
}

/** Says whether one of `count` tries succeeds. The caller supplies this function, since stopping an author's endless loop needs a real clock. */
export type TrialRunner<Given = number> = (count: number, succeeds: (given: Given) => boolean) => boolean;

/** Gives each try its own seeded `MadeUp`. Huge numbers come only in the second half, since a loop up to one of them never ends. */
const withMadeUp =
  (tries: TrialRunner, literals: readonly unknown[]): TrialRunner<MadeUp> =>
  (count, succeeds) =>
    tries(count, (index) => {
      const choices = new SeededChoices(`made-up state ${index}`);
      const pick = (options: number): number => (options < 2 ? 0 : choices.pick(0, options));
      return succeeds(new MadeUp(pick, literals, index >= count / 2));
    });

/** Tries one property on made-up states, and records what its condition reads. */
class PropertyProbe {
  readonly canBeFalse: boolean;
  /** For each party, what the condition has read. */
  private readonly reads: readonly Set<string>[];
  private readonly tables: ModelTables;
  private readonly known = new Map<string, unknown>();

  constructor(tables: ModelTables, { holds }: ModelProperty, tryMadeUp: TrialRunner<MadeUp>) {
    this.tables = tables;
    this.reads = tables.actors.map(() => new Set());
    const isFalseIn = (madeUp: MadeUp): boolean => {
      try {
        return holds(this.madeUpSystemState(madeUp)) === false;
      } catch {
        /** A made-up state need not be well formed. */
        return false;
      }
    };
    this.canBeFalse = tryMadeUp(TRIES.ofProperty, isFalseIn);
    if (!this.canBeFalse || this.readsChange) return;
    /** The condition may read more in the states that were not tried yet, so all tries are run. */
    tryMadeUp(TRIES.ofProperty, (madeUp) => {
      isFalseIn(madeUp);
      return false;
    });
  }

  /** True if something that the condition reads differs between the states that the search has reached. */
  get readsChange(): boolean {
    return this.reads.some((read, party) =>
      [...read].some((what) => remembered(this.known, `${party} ${what}`, () => this.changes(party, what))),
    );
  }

  /** Describes what the condition has read, as in `"charges" of bank`. */
  get read(): ReadonlySet<string> {
    const textOf = (party: number, what: string): string =>
      `${what === STATE || what === IS_UP ? what : `"${what}"`} of ${this.tables.parties[party]?.role}`;
    return new Set(this.reads.flatMap((read, party) => [...read].map((what) => textOf(party, what))));
  }

  /** Makes up a system state. In a quarter of them the parties of a role are alike, or a condition on all of them would hardly ever be met. */
  private madeUpSystemState(madeUp: MadeUp): Record<string, PartyView[]> {
    const world: Record<string, PartyView[]> = {};
    const areAlike = madeUp.pick(4) === 0;
    const oneIn = madeUp.oneOf([2, 4, 16]);
    for (const [party, { id, role }] of this.tables.actors.entries()) {
      const peers = world[role] ?? [];
      const [first] = peers;
      const view =
        areAlike && first ? Object.create(first, { id: { value: id } }) : this.partyLike(party, oneIn, madeUp);
      world[role] = [...peers, view];
    }
    return world;
  }

  /** Returns a view of a reached state in which about one read in `oneIn` gives a changed value. The same read always gives the same value. */
  private partyLike(party: number, oneIn: number, madeUp: MadeUp): PartyView {
    const { tables } = this;
    const view = tables.view(party, 2 * madeUp.pick(tables.states[party]?.all.length ?? 1));
    const answers = new Map<string, unknown>();
    const answer = <Value>(what: string, question: string, real: Value, other: (real: Value) => unknown): Value => {
      this.reads[party]?.add(what);
      return remembered(answers, `${what} ${question}`, () => (madeUp.pick(oneIn) === 0 ? other(real) : real) as Value);
    };
    const flipped = (real: boolean): boolean => !real;
    const otherValue = (real: unknown): unknown => valueAt(madeUp.oneOf(this.pathsOf(party)).split('.'), real);
    const fieldOf = (fields: PartyView['context'], field: string | symbol): unknown =>
      typeof field === 'symbol' ? undefined : answer(field, '', fields[field], (real) => madeUp.variationOf(real));
    return {
      id: view.id,
      name: view.name,
      context: new Proxy({ ...view.context }, { get: fieldOf }),
      matches: (state) => answer(STATE, `in ${dataText(state)}`, view.matches(state), flipped),
      hasTag: (tag) => answer(STATE, `tag ${tag}`, view.hasTag(tag), flipped),
      get value() {
        return answer(STATE, 'value', view.value, otherValue);
      },
      get isUp() {
        return answer(IS_UP, '', view.isUp, flipped);
      },
    };
  }

  /** Returns the paths of all states of a party's machine, including those that it has never reached. */
  private pathsOf(party: number): readonly string[] {
    const { behaviour } = this.tables.parties[party] ?? {};
    return remembered(this.known, `${party}`, () => [...(behaviour?.coverage?.().states.keys() ?? [])]);
  }

  private changes(party: number, what: string): boolean {
    const { tables } = this;
    if (what === IS_UP && tables.rows.some((row) => row.party === party && row.event === CRASH)) return true;
    const textIn = (state: number): string => {
      const { name, isUp, context } = tables.view(party, 2 * state);
      return dataText({ ...context, [STATE]: name, [IS_UP]: isUp }[what]);
    };
    const first = textIn(0);
    return tables.states[party]?.all.some((_, state) => textIn(state) !== first) === true;
  }
}

/** Says whether parties have acted on an event that has never begun a step. A computed action has then raised it, and no observer sees that. */
function isOnlyRaised({ actors, events }: ModelTables, type: string): boolean {
  const transitions = actors.flatMap(({ behaviour }) => [...(behaviour.coverage?.().transitions ?? [])]);
  const isActedOn = transitions.some(([name, isTaken]) => isTaken && `${name} `.includes(` on ${type} `));
  return isActedOn && !events.all.some((event) => event.type === type);
}

function canBeViolated(tables: ModelTables, party: number, tryMadeUp: TrialRunner<MadeUp>): boolean {
  const observer = tables.parties[party]?.behaviour as Observer;
  const seen = tables.eventsTo(party).flatMap(eventsInBundle);
  const unseen = [...observer.chart.handlers.keys()].filter((handler) => !seen.some(({ type }) => type === handler));
  const mayCome = (handler: string): boolean =>
    !(handler.startsWith('got.') && isOnlyRaised(tables, handler.slice('got.'.length)));
  return tryMadeUp(TRIES.ofObserver, randomObserverTrial(observer, seen, unseen.filter(mayCome)));
}

function warningOf(tables: ModelTables, claim: ModelProperty, tryMadeUp: TrialRunner<MadeUp>): string | undefined {
  if (claim.observer !== undefined) {
    if (canBeViolated(tables, tables.party(claim.observer), tryMadeUp)) return undefined;
    return `the ${claim.observer} is not violated even by made-up events, so its pass may say nothing: check the events and guards on its way to "violated"`;
  }
  const { canBeFalse, readsChange, read } = new PropertyProbe(tables, claim, tryMadeUp);
  if (!canBeFalse)
    return `the property ${claim.id} is true even in made-up states, so its pass may say nothing: look for a missing \`return\`, or a misspelt field or value`;
  if (readsChange) return undefined;
  return `the property ${claim.id} reads only what never changes (${[...read].sort().join(', ')}), so its pass may say nothing: check the steps that should change that`;
}

/** Returns a warning for each property whose pass may say nothing, by the property's id. */
export function vacuityWarnings(tables: ModelTables, tries: TrialRunner): ReadonlyMap<string, string> {
  const { claims, literals } = tables.model;
  const written = literals?.() ?? literalsIn(claims.map(({ holds }) => Object(holds).conditions));
  const known = [...tables.actors.map(({ id }) => id), ...written];
  const warnings = new Map<string, string>();
  for (const claim of claims) {
    const warning = claim.kind === 'always' ? warningOf(tables, claim, withMadeUp(tries, known)) : undefined;
    if (warning !== undefined) warnings.set(claim.id, warning);
  }
  return warnings;
}
