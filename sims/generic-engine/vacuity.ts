/**
 * After a pass: could each `always` have failed? It is tried on made-up states, which mix those that the parties have reached, and
 * change their values. That is a sample, so it only warns.
 */
import { literalsIn } from '../../model/machine/written-parts.ts';
import { dataText } from '../../model/system/data.ts';
import { canBeViolated, MadeUp } from '../../model/system/made-up.ts';
import type { Claim, PartyView } from '../../model/system/model.ts';
import { unbundled } from '../../model/system/observed-events.ts';
import type { Observer } from '../../model/system/observer.ts';
import { SeededChoices } from '../run/choices.ts';
import { CRASH, type Tables } from './tables.ts';

const TRIES = 2_000;
/** What a condition may read of a party beside its fields. */
const [STATE, IS_UP] = ['the state', '`isUp`'];

/** `a.b` as `{ a: 'b' }`. The other regions of a parallel state stay as they are in `value`. */
function valueAt([first = '', ...rest]: readonly string[], value: unknown): unknown {
  if (rest.length === 0) return first;
  const regions = typeof value === 'object' && first in Object(value) ? Object(value) : {};
  return { ...regions, [first]: valueAt(rest, regions[first]) };
}

function remembered<Value>(answers: Map<string, unknown>, question: string, answer: () => Value): Value {
  if (!answers.has(question)) answers.set(question, answer());
  return answers.get(question) as Value;
}

class Trial {
  canBeFalse = false;
  readsChange = false;
  /** As `"charges" of bank`. */
  readonly read = new Set<string>();
  private readonly tables: Tables;
  private readonly madeUp: MadeUp;
  private readonly known = new Map<string, unknown>();

  constructor(tables: Tables, madeUp: MadeUp, { holds }: Claim) {
    this.tables = tables;
    this.madeUp = madeUp;
    for (let tries = 0; tries < TRIES && !(this.canBeFalse && this.readsChange); tries++) {
      try {
        if (holds(this.world()) === false) this.canBeFalse = true;
      } catch {
        /** A made-up state need not be well formed. */
      }
    }
  }

  /** In some worlds the parties of a role are alike, or a condition on all of them would hardly ever be met. */
  private world(): Record<string, PartyView[]> {
    const world: Record<string, PartyView[]> = {};
    const areAlike = this.madeUp.pick(4) === 0;
    const oneIn = this.madeUp.oneOf([2, 4, 16]);
    for (const [party, { id, role }] of this.tables.actors.entries()) {
      const peers = world[role] ?? [];
      const [first] = peers;
      const view = areAlike && first ? Object.create(first, { id: { value: id } }) : this.partyLike(party, oneIn);
      world[role] = [...peers, view];
    }
    return world;
  }

  /** One answer in `oneIn` is changed. The same question always gets the same answer. */
  private partyLike(party: number, oneIn: number): PartyView {
    const { tables, madeUp } = this;
    const view = tables.view(party, 2 * madeUp.pick(tables.states[party]?.all.length ?? 1));
    const answers = new Map<string, unknown>();
    const answer = <Value>(what: string, question: string, real: Value, other: (real: Value) => unknown): Value => {
      this.noteRead(party, what);
      return remembered(answers, `${what} ${question}`, () => (madeUp.pick(oneIn) === 0 ? other(real) : real) as Value);
    };
    const flipped = (real: boolean): boolean => !real;
    const otherValue = (real: unknown): unknown => valueAt(madeUp.oneOf(this.pathsOf(party)).split('.'), real);
    const fieldOf = (fields: PartyView['context'], field: string | symbol): unknown =>
      typeof field === 'symbol' ? undefined : answer(field, '', fields[field], (real) => madeUp.like(real));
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

  /** Also of the states that it has never reached. */
  private pathsOf(party: number): readonly string[] {
    const { behaviour } = this.tables.parties[party] ?? {};
    return remembered(this.known, `${party}`, () => [...(behaviour?.coverage?.().states.keys() ?? [])]);
  }

  private noteRead(party: number, what: string): void {
    if (this.readsChange) return;
    this.read.add(`${what === STATE || what === IS_UP ? what : `"${what}"`} of ${this.tables.parties[party]?.role}`);
    this.readsChange = remembered(this.known, `${party} ${what}`, () => this.changes(party, what));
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

function warningOf(tables: Tables, claim: Claim, literals: readonly unknown[]): string | undefined {
  const choices = new SeededChoices('made-up states');
  const madeUp = new MadeUp((count) => (count < 2 ? 0 : choices.pick(0, count)), literals);
  if (claim.observer !== undefined) {
    const party = tables.party(claim.observer);
    const seen = tables.eventsTo(party).flatMap(unbundled);
    if (canBeViolated(tables.parties[party]?.behaviour as Observer, seen, madeUp)) return undefined;
    return `the ${claim.observer} is not violated even by made-up events, so its pass may say nothing: check the guards on its way to "violated"`;
  }
  const { canBeFalse, readsChange, read } = new Trial(tables, madeUp, claim);
  if (!canBeFalse)
    return `the property ${claim.id} is true even in made-up states, so its pass may say nothing: look for a missing \`return\`, or a misspelt field or value`;
  if (readsChange) return undefined;
  return `the property ${claim.id} reads only what never changes (${[...read].sort().join(', ')}), so its pass may say nothing: check the steps that should change that`;
}

/** By property. */
export function vacuityWarnings(tables: Tables): ReadonlyMap<string, string> {
  const { claims, literals } = tables.model;
  const written = literals?.() ?? literalsIn(claims.map(({ holds }) => Object(holds).conditions));
  const known = [...tables.actors.map(({ id }) => id), ...written];
  const warnings = new Map<string, string>();
  for (const claim of claims) {
    const warning = claim.kind === 'always' ? warningOf(tables, claim, known) : undefined;
    if (warning !== undefined) warnings.set(claim.id, warning);
  }
  return warnings;
}
