/** Derived from the matrix: what each rule is needed for, and what only one property notices. */

import { RULE_NAMES } from '../../model/composite/rules.ts';
import { type CompositePropertyId, PROPERTY_IDS } from '../../properties/property.ts';
import type { Fall, MatrixRow, Necessity } from '../../properties/results/matrix-result.ts';

export function necessityOf(rows: readonly MatrixRow[]): Necessity {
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
      alone: rows.flatMap((row) => {
        const others = row.falls.filter(({ by }) => by !== property);
        const isNoticed = others.length < row.falls.length;
        return isNoticed && others.every(({ by }) => by === 'T2')
          ? [{ mutation: row.mutation, neverCloses: others.length > 0 }]
          : [];
      }),
    })),
  };
}

/** Each property once, in the usual order, with its shortest schedule. */
function soonest(falls: readonly Fall[]): readonly Fall[] {
  const place = (by: string) =>
    (PROPERTY_IDS.indexOf(by as CompositePropertyId) + PROPERTY_IDS.length) % PROPERTY_IDS.length;
  const names = [...new Set(falls.map(({ by }) => by))].toSorted((a, b) => place(a) - place(b));
  return names.map((by) => {
    const steps = falls.flatMap((each) => (each.by === by ? (each.steps ?? []) : []));
    return { by, steps: steps.length === 0 ? null : Math.min(...steps) };
  });
}
