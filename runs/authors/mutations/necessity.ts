/**
 * Draws two conclusions from the mutation matrix. A rule is needed for the properties that fail when a mutation breaks
 * it. A property is needed for the mutations that no other property catches.
 */

import { RULE_NAMES } from '../../../model/composite/rules.ts';
import { type CompositePropertyId, PROPERTY_IDS } from '../../../properties/property.ts';
import type { CatchingCheck, MatrixRow, Necessity } from '../../../properties/results/matrix-result.ts';

export function necessityOf(rows: readonly MatrixRow[]): Necessity {
  // An `equivalent` mutation leaves the draft as it is, so it shows nothing about a rule.
  const changing = rows.filter(({ outcome }) => outcome !== 'equivalent');
  const rules = [...new Set(changing.flatMap((row) => row.rules))];
  return {
    rules: rules.map((rule) => {
      const removing = changing.filter((row) => row.rules.includes(rule));
      return {
        rule,
        removedBy: removing.map(({ mutation }) => mutation),
        falls: soonest(removing.flatMap(({ falls }) => falls)),
      };
    }),
    unremoved: RULE_NAMES.filter((name) => !rules.includes(name)),
    properties: PROPERTY_IDS.map((property) => ({
      property,
      kills: rows.filter(({ falls }) => falls.some(({ by }) => by === property)).length,
      // These are the mutations that only this property catches.
      alone: rows.flatMap((row) => {
        const others = row.falls.filter(({ by }) => by !== property);
        const isNoticed = others.length < row.falls.length;
        // A composite whose atomicity is broken never ends, so T2 fails after many bugs. It is no second catcher.
        return isNoticed && others.every(({ by }) => by === 'T2')
          ? [{ mutation: row.mutation, neverCloses: others.length > 0 }]
          : [];
      }),
    })),
  };
}

/** Test vectors and lint rules are no properties, and are sorted together with the last property. */
function columnOf(check: string): number {
  const index = PROPERTY_IDS.indexOf(check as CompositePropertyId);
  return index < 0 ? PROPERTY_IDS.length - 1 : index;
}

/** Lists each failed check once, in the order of the columns, with the length of its shortest counterexample. */
function soonest(falls: readonly CatchingCheck[]): readonly CatchingCheck[] {
  const names = [...new Set(falls.map(({ by }) => by))].toSorted((a, b) => columnOf(a) - columnOf(b));
  return names.map((by) => {
    const steps = falls.flatMap((each) => (each.by === by ? (each.steps ?? []) : []));
    return { by, steps: steps.length === 0 ? null : Math.min(...steps) };
  });
}
