/** Decides what follows if a program does not report some fields of its state. A missing field that a property reads prevents a pass. Any other gets a note. */
import { type Remark, remark } from '../../../../properties/results/remarks/index.ts';
import type { CheckVerdict } from '../../../../properties/results/verdict.ts';
import { STATE_FIELD } from '../state.ts';

const placeOf = (field: string): string => (field === STATE_FIELD ? 'state.value' : `state.context.${field}`);

/** `unreported` has the fields that were not reported. `read` maps each field that a property reads to that property. */
export function verdictOnFields(unreported: ReadonlySet<string>, read: ReadonlyMap<string, string>): CheckVerdict {
  const needed = [...read].filter(([field]) => unreported.has(field));
  if (needed.length === 0) return { verdict: 'passed' };
  const each = needed.map(([field, property]) => `${placeOf(field)}, which the property "${property}" reads`);
  return {
    verdict: 'could not run',
    fault: 'limit',
    why: `it does not report ${each.join(', nor ')}: add that to every response`,
  };
}

export function hiddenFieldsNote(unreported: ReadonlySet<string>): readonly string[] {
  if (unreported.size === 0) return [];
  return [
    `${[...unreported].sort().map(placeOf).join(', ')}: not reported, so a wrong value shows only by what it leads to`,
  ];
}

export const unknownFieldNotes = (unknown: ReadonlySet<string>): readonly Remark[] =>
  [...unknown]
    .sort()
    .map((field) => remark('unknown-field', `it reports ${placeOf(field)}, which the model does not have`));
