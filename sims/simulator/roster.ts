/**
 * Numbers for everyone who takes part in a run.
 *
 * A *party* is a process. Party 0 is the coordinator and party i + 1 the sink of child i. The second coordinator and the
 * operator follow. A party hosts one *instance* of its machine for each composite, so a crash affects all of them.
 * Instances are numbered in four blocks: the coordinator's heads, the children of each composite in turn, the second
 * coordinator's heads, and the operators.
 */
import { type Act, compositeName } from '../composite/act.ts';
import { SECOND, type Side } from '../composite/engine-letters.ts';
import type { Scenario } from '../composite/scenario.ts';

export const COORDINATOR_SIDE = 0;
export const CHILD_SIDE = 1;
export const SECOND_SIDE = 2;
export const OPERATOR_SIDE = 3;

/** Stands for a child in an observation that is about the whole composite. */
export const NO_CHILD = -1;

export class Roster {
  /** The number of children of one composite. */
  readonly children: number;
  readonly composites: number;
  readonly coordinators: number;
  readonly parties: number;
  readonly instances: number;
  /** The first instance of each block but the first. */
  readonly firstChild: number;
  readonly firstSecondHead: number;
  readonly firstOperator: number;

  /** Whether the scenario has made the last child optional. It does so only if no child is dispensable by rule. */
  readonly isLastOptional: boolean;
  /** For each child, 1 if it is optional. */
  readonly isOptional: Uint8Array;
  /** For each child, 1 if it is required and cannot prepare. */
  readonly isUnprepared: Uint8Array;
  readonly required: number;
  /** The number of required children that can prepare. They come first. */
  readonly preparing: number;
  /** The children before this one are all required and can prepare. */
  readonly firstSpecialChild: number;

  private readonly act: Act;
  private readonly partyOfInstance: Int32Array;
  private readonly compositeOfInstance: Int32Array;

  constructor(act: Act, scenario: Scenario) {
    this.act = act;
    this.children = act.children.length;
    this.composites = scenario.composites;
    this.coordinators = scenario.coordinators;
    this.parties = this.children + 3;
    this.firstChild = this.composites;
    this.firstSecondHead = this.firstChild + this.composites * this.children;
    this.firstOperator = this.firstSecondHead + this.composites;
    this.instances = this.firstOperator + this.composites;

    this.partyOfInstance = new Int32Array(this.instances);
    this.compositeOfInstance = new Int32Array(this.instances);
    for (let party = 0; party < this.parties; party++) {
      for (let composite = 0; composite < this.composites; composite++) {
        this.partyOfInstance[this.instanceOf(party, composite)] = party;
        this.compositeOfInstance[this.instanceOf(party, composite)] = composite;
      }
    }

    this.isLastOptional = scenario.optional && act.joinRule === 'ALL_REQUIRED' && this.children > 1;
    const isMadeOptional = (child: number): boolean => this.isLastOptional && child === this.children - 1;
    const isRequired = act.children.map(({ required }, child) => required && !isMadeOptional(child));
    const isUnprepared = act.children.map(({ noPrepare }, child) => isRequired[child] === true && noPrepare === true);
    this.isOptional = Uint8Array.from(isRequired, (required) => Number(!required));
    this.isUnprepared = Uint8Array.from(isUnprepared, Number);
    this.required = isRequired.filter(Boolean).length;
    this.preparing = this.required - isUnprepared.filter(Boolean).length;
    this.firstSpecialChild = [...isRequired, false].findIndex((required, child) => !required || isUnprepared[child]);
  }

  partyOf(instance: number): number {
    return this.partyOfInstance[instance] as number;
  }

  compositeOf(instance: number): number {
    return this.compositeOfInstance[instance] as number;
  }

  instanceOf(party: number, composite: number): number {
    if (party === 0) return composite;
    if (party <= this.children) return this.firstChild + composite * this.children + party - 1;
    return (party === this.children + 1 ? this.firstSecondHead : this.firstOperator) + composite;
  }

  /** The party of the first coordinator (0) or of the second (1). */
  coordinatorParty(incarnation: number): number {
    return incarnation === 0 ? 0 : this.children + 1;
  }

  /** The place of a coordinator's head among all heads. */
  headOf(coordinator: number, composite: number): number {
    return coordinator === 0 ? composite : this.composites + composite;
  }

  sideOf(party: number): Side {
    if (party === 0) return COORDINATOR_SIDE;
    if (party <= this.children) return CHILD_SIDE;
    return party === this.children + 1 ? SECOND_SIDE : OPERATOR_SIDE;
  }

  /** The child whose sink a party is, or `NO_CHILD`. */
  childOf(party: number): number {
    return party > 0 && party <= this.children ? party - 1 : NO_CHILD;
  }

  partyName(party: number): string {
    return ['coordinator', ...this.act.children.map(({ child }) => child), SECOND, 'operator'][party] as string;
  }

  /** The first composite is not named. */
  instanceName(instance: number): string {
    const name = this.partyName(this.partyOf(instance));
    const composite = this.compositeOf(instance);
    return composite === 0 ? name : `${name} in ${compositeName(this.act, composite)}`;
  }
}
