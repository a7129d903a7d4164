/**
 * This file lists the main claims of each of the three source texts (on composites, on delegated tasks and on sagas), with the property that checks each
 * claim. When an author changes a rule on purpose, `finality compare` reports whether these claims still hold.
 */
import type { PropertyId } from './property.ts';

export interface Theorem {
  /** A report calls the claim by this name. */
  readonly name: string;
  readonly statement: string;
  /** This property checks the claim. */
  readonly property: PropertyId;
  /** The claim must hold even if the coordinator lies. */
  readonly coordinator?: 'dishonest';
  /** The claim forbids a step that may lead to damage, so a run that violates the claim need not show any damage. */
  readonly isPrecaution?: true;
  /** The draft's file defines the claim, whose name is then the id of its property. */
  readonly isOwn?: true;
}

export const COMPOSITE_THEOREMS = {
  atomicity: {
    name: 'Theorem 1',
    statement: 'no required child posts while another has lost its reservation',
    property: 'T1',
  },
  atomicityDespiteLies: {
    name: 'Theorem 1, dishonest coordinator',
    statement: 'Theorem 1 holds whatever the coordinator sends or writes',
    property: 'T1',
    coordinator: 'dishonest',
  },
  noSplit: {
    name: 'No split',
    statement: 'once a required child has posted, every other one can still post',
    property: 'NoSplit',
  },
  closure: {
    name: 'Closure',
    statement: 'once the faults end, either all required children post or none does',
    property: 'T2',
  },
  noReleaseOnTimeout: {
    name: 'No release on a timeout',
    statement: 'no timer ends a reservation unless the log has answered ABORT',
    property: 'NO-TIMEOUT-RELEASE',
    isPrecaution: true,
  },
} as const satisfies Record<string, Theorem>;

/** A violation of these is as harmful as a split, so a comparison reports a new violation as a broken claim. */
export const CLAIMS_AS_SEVERE_AS_SPLIT: readonly Theorem[] = [
  { name: 'No double post', statement: 'a child posts at most once, and undoes at most once', property: 'DUP' },
  { name: 'No false receipt', statement: 'a composite receipt is true when it is issued', property: 'RCPT' },
];

export const TASK_THEOREMS = {
  budgetIsKept: {
    name: 'The delegation gate',
    statement: 'a canceled task keeps its budget until a signed acknowledgment or a write-off',
    property: 'GATE-RELEASE',
    isPrecaution: true,
  },
  noBudgetOnTimeout: {
    name: 'No budget on a timeout',
    statement: 'no timer frees the budget or settles the obligation while the task runs or compensation is owed',
    property: 'GATE-TIMEOUT',
    isPrecaution: true,
  },
  /**
   * The two claims above depend on what has reached the delegator, so they hold even after a false signed statement. This one checks the
   * real effects.
   */
  noLeak: {
    name: 'No leak',
    statement: 'no budget is free while an effect of its canceled task is neither reversed nor written off',
    property: 'GATE-LEAK',
  },
} as const satisfies Record<string, Theorem>;

export const SAGA_THEOREMS = {
  noLeak: {
    name: 'No leak',
    statement: 'a failed saga leaves no effect that its owner has not accepted',
    property: 'SAGA-LEAK',
  },
  success: {
    name: 'No false success',
    statement: 'a saga succeeds only if its steps have taken effect',
    property: 'SAGA-SUCCESS',
  },
  atMostOnce: { name: 'At most once', statement: 'no step is applied or reversed twice', property: 'SAGA-DOUBLE' },
  closure: { name: 'Closure', statement: 'every saga is closed, or is handed to a person', property: 'SAGA-CLOSE' },
} as const satisfies Record<string, Theorem>;
