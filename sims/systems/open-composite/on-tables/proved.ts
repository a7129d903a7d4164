/**
 * Proves a draft's own `always` for any number of children. The views of one global state say which states its children can have, and a real
 * composite has some non-empty set of them. A condition that asks only `some` and `every` of the children depends on that set alone. So it holds
 * if it is true however those questions are answered, as long as one set fits all the answers.
 *
 * Take `log is COMMIT || !child.some(has posted)`, where the log is ABORT. If no view has a child that has posted, `some` is false for every set.
 * Otherwise both answers are tried, and the answer "true" fails the proof.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { MachineKind } from '../../../../model/composite/machines.ts';
import type { MachineTable } from '../../../../model/machine/table.ts';
import type { ModelProperty, PartyView } from '../../../../model/system/model.ts';
import type { StateInvariant, StatesOfViews } from '../../../prover/problem.ts';
import type { ProverInput } from '../../../prover/provable.ts';
import { NotProvableByViews } from '../../../prover/views/moves.ts';
import type { View } from '../../../prover/views/view.ts';
import { ownPropertiesIn, TableConditions, worldOf } from './conditions.ts';
import { partiesIn } from './searched.ts';

/** One possible state of a child, with that of its leg. */
type PossibleChild = Readonly<Record<'child' | 'leg', PartyView>>;
type Predicate = (party: PartyView) => unknown;

const refuse = (): never => {
  throw new NotProvableByViews(
    'a proof may ask only `some` and `every` of the children, each about one child without its id',
  );
};

/** One way to answer a condition's questions about the children. */
class AssumedChildren {
  /** The answers to the questions that the views leave open, in the order in which they were asked. */
  readonly answers: boolean[] = [];
  private readonly given: readonly boolean[];
  private possible: readonly PossibleChild[];
  /** The composite has a child from each of these lists. */
  private readonly witnesses: (readonly PossibleChild[])[] = [];
  private isAsking = false;

  /** An open question beyond the `given` answers is answered with false. */
  constructor(possible: readonly PossibleChild[], given: readonly boolean[]) {
    this.possible = possible;
    this.given = given;
  }

  get isConsistent(): boolean {
    return this.witnesses.every((list) => list.some((each) => this.possible.includes(each)));
  }

  /** Returns what the condition gets in place of the list of children or legs. */
  listOf(role: keyof PossibleChild): readonly PartyView[] {
    const some = (predicate: Predicate, wanted: boolean): boolean => {
      if (this.isAsking || predicate.length > 1) refuse();
      return this.hasSome((each) => Boolean(predicate(each[role])) === wanted);
    };
    const methods = { some: (test: Predicate) => some(test, true), every: (test: Predicate) => !some(test, false) };
    return new Proxy([], { get: (_, name) => (name === 'some' || name === 'every' ? methods[name] : refuse()) });
  }

  private hasSome(isMatch: (child: PossibleChild) => boolean): boolean {
    this.isAsking = true;
    const matching = this.possible.filter(isMatch);
    this.isAsking = false;
    if (matching.length === 0 || matching.length === this.possible.length) return matching.length > 0;
    const answer = this.given[this.answers.length] ?? false;
    this.answers.push(answer);
    if (answer) this.witnesses.push(matching);
    else this.possible = this.possible.filter((each) => !matching.includes(each));
    return answer;
  }
}

const withoutId = (view: PartyView): PartyView =>
  Object.defineProperty({ ...view }, 'id', { get: refuse, enumerable: true });

/** In a view the operator never waits for the log, since its access is part of one step. Returns the keys of the states in which it really does. */
function waitingStatesOf(operator: MachineTable | undefined): readonly string[] {
  if (operator === undefined) return [];
  const { states, rows } = operator.toCompleteTable();
  const calling = rows.filter(([, , outputs]) => outputs.some(({ type }) => type === 'call'));
  return [...new Set(calling.flatMap(([, next]) => states[next]?.key ?? []))];
}

/** The invariant of a `sometimes` is that it never holds. */
function invariantOf({ id, kind, holds }: ModelProperty, conditions: TableConditions): StateInvariant {
  const waitingStates = new Map<MachineTable | undefined, readonly string[]>();
  const holdsAmong: StateInvariant['holdsAmong'] = (states, views) =>
    [undefined, ...waitingStates.getOrInsertComputed(states.machines.operator, waitingStatesOf)].every((waiting) =>
      holdsWith(waiting, states, views),
    );

  function holdsWith(waitingOperator: string | undefined, states: StatesOfViews, views: readonly View[]): boolean {
    const { heads, shared } = views[0] as View;
    const global = { ...states.shared.get(shared), heads: states.heads.get(heads) };
    if (global.heads.length > 1) throw new NotProvableByViews('an own property is not proved with two coordinators');
    const locals = views.map(({ local }) => states.locals.get(local));
    const distinct = new Map(locals.map((local) => [`${local.child} ${local.legs} ${local.down}`, local]));
    const parties = {
      ...partiesIn(states.machines, global, [...distinct.values()]),
      ...(waitingOperator !== undefined && { operator: [{ key: waitingOperator, isDown: false }] }),
    };
    const legs = conditions.viewsOf('leg', parties.leg);
    const possible = conditions
      .viewsOf('child', parties.child)
      .map((child, index) => ({ child: withoutId(child), leg: withoutId(legs[index] as PartyView) }));
    // A view knows no outage of the log, only accesses that fail.
    const ofLog = conditions
      .viewsOf('log', parties.log)
      .map((log) => Object.defineProperties({ ...log }, { isUp: { get: refuse }, isDown: { get: refuse } }));
    const untried: (readonly boolean[])[] = [[]];
    for (const given of untried) {
      const assumed = new AssumedChildren(possible, given);
      const partiesOf = (role: MachineKind): readonly PartyView[] => {
        if (role === 'child' || role === 'leg') return assumed.listOf(role);
        return role === 'log' ? ofLog : conditions.viewsOf(role, parties[role]);
      };
      if (!returns(kind === 'always', () => holds(worldOf(partiesOf))) && assumed.isConsistent) return false;
      for (let last = given.length; last < assumed.answers.length; last++)
        untried.push([...assumed.answers.slice(0, last), true]);
    }
    return true;
  }
  return { id, holdsAmong };
}

/** A view may be unreachable, so a condition that throws in one is only not proved. */
function returns(expected: boolean, evaluate: () => unknown): boolean {
  try {
    return evaluate() === expected;
  } catch (error) {
    if (error instanceof NotProvableByViews) throw error;
    return false;
  }
}

/** Returns the problems for the draft's own `always` and `sometimes`, on the same models and faults as those of `provable`. */
export function provableOwnProperties(draft: Draft, provable: ProverInput): Pick<ProverInput, 'settings' | 'beyond'> {
  const conditions = new TableConditions(draft);
  const invariants = ownPropertiesIn(draft).flatMap((each) =>
    each.kind === 'leadsTo' ? [] : [invariantOf(each, conditions)],
  );
  const settings = provable.settings.map(({ name, problems }) => ({
    name,
    problems: problems.slice(0, 1).map(({ ghost: _, ...model }) => ({ ...model, claims: [], invariants })),
  }));
  return { settings, ...(provable.beyond && { beyond: provable.beyond }) };
}
