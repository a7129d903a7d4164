/**
 * Evaluates a draft's own properties on the states of the specialised engines, which know a party's state only as a key of its table. A condition
 * sees the same parties, with the same ids, as on the generic engine.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import { chartOf } from '../../../../model/composite/generic-part.ts';
import { builtInMachine, MACHINE_KINDS, type MachineKind } from '../../../../model/composite/machines.ts';
import { nearestNameAdvice } from '../../../../model/nearest-name.ts';
import { modelPropertiesOf } from '../../../../model/system/claims.ts';
import {
  type GlobalStateView,
  type ModelProperty,
  type PartyView,
  type StateCondition,
  type StateView,
  SystemRefused,
} from '../../../../model/system/model.ts';
import { ChartStepper } from '../steps.ts';

export interface TableParty {
  /** Undefined for the operator of a search that has none, which stays in its initial state. */
  readonly key: string | undefined;
  readonly isDown: boolean;
}

/** The legs of the first head come before those of the second. */
export type TableParties = Readonly<Record<MachineKind, readonly TableParty[]>>;

export const ownPropertiesIn = ({ open }: Draft): readonly ModelProperty[] => modelPropertiesOf(open?.properties ?? {});

/** Whether the specialised engines run the draft, and it has properties of its own. */
export const hasOwnPropertiesOnTables = (draft: Draft): boolean =>
  draft.written?.isOpen !== true && ownPropertiesIn(draft).length > 0;

export const CHARTS_OF_CHILDREN = ['child', 'firstChild', 'lastChild'] as const;

export const idOf = (kind: MachineKind, index: number, count: number): string =>
  kind === 'child' || kind === 'leg' || count > 1 ? `${kind} ${index + 1}` : kind;

export const statesText = (parties: readonly PartyView[]): string =>
  parties.map(({ id, isUp, name }) => `${id} is ${isUp ? '' : 'down, '}${name}`).join('; ');

/** Returns a world that builds the parties of a role when a condition reads that role. */
export const worldOf = (partiesOf: (kind: MachineKind) => readonly PartyView[]): GlobalStateView =>
  new Proxy(Object.fromEntries(MACHINE_KINDS.map((kind) => [kind, []])), {
    get(_, role) {
      if (typeof role === 'symbol') return undefined;
      const kind = MACHINE_KINDS.find((each) => each === role);
      if (kind === undefined)
        throw new TypeError(`there is no role "${role}": ${nearestNameAdvice(role, MACHINE_KINDS)}`);
      return partiesOf(kind);
    },
  });

export class TableConditions {
  private readonly draft: Draft;
  private readonly steppers = new Map<string, ChartStepper>();
  private readonly views = new Map<MachineKind, Map<string | undefined, StateView>>();

  constructor(draft: Draft) {
    this.draft = draft;
  }

  /** Throws `SystemRefused` unless the condition of the property with this id returns a boolean. The seeded runs test that it is pure. */
  holds(id: string, condition: StateCondition, parties: TableParties): boolean {
    let problem: string;
    try {
      const value: unknown = condition(worldOf((kind) => this.viewsOf(kind, parties[kind])));
      if (typeof value === 'boolean') return value;
      problem = ` returns ${String(value)}, and not true or false`;
    } catch (error) {
      problem = ` throws: ${error instanceof Error ? error.message : String(error)}`;
    }
    throw new SystemRefused(
      `the property ${id}${problem}\n  where ${statesText(MACHINE_KINDS.flatMap((kind) => this.viewsOf(kind, parties[kind])))}`,
    );
  }

  viewsOf(kind: MachineKind, parties: readonly TableParty[]): readonly PartyView[] {
    return parties.map(({ key, isDown }, index) => {
      const { name, value, context, hasTag, matches } = this.viewOf(kind, key);
      return { name, value, context, hasTag, matches, isDown, isUp: !isDown, id: idOf(kind, index, parties.length) };
    });
  }

  viewOf(kind: MachineKind, key: string | undefined): StateView {
    return this.views
      .getOrInsertComputed(kind, () => new Map())
      .getOrInsertComputed(key, () => this.newView(kind, key));
  }

  /** The key of a first or last child with a chart of its own ends with the name of that chart. */
  private newView(kind: MachineKind, key: string | undefined): StateView {
    const stepperOf = (name: Parameters<typeof chartOf>[1]): ChartStepper =>
      this.steppers.getOrInsertComputed(
        name,
        () => new ChartStepper(kind, chartOf(this.draft, name), builtInMachine(this.draft, kind)),
      );
    const charts = kind === 'child' ? CHARTS_OF_CHILDREN : [];
    const stepper = stepperOf(charts.find((name) => key?.endsWith(`,"${name}"]`)) ?? kind);
    const view = stepper.view(
      key === undefined ? stepper.initial : stepper.stateOfKey(key),
      false,
      charts.map(stepperOf),
    );
    const answers = new Map<string, boolean>();
    const matches = (state: unknown, ...others: readonly unknown[]): boolean =>
      typeof state === 'string' && others.length === 0
        ? answers.getOrInsertComputed(state, () => view.matches(state))
        : view.matches(state, ...(others as []));
    return { ...view, matches };
  }
}
