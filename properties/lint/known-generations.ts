import { pointerOf } from '../../model/input.ts';
import { nearestNameAdvice } from '../../model/nearest-name.ts';
import type { LintRule } from './finding.ts';

/**
 * Each key of the document's `generations` must be the id of a child. A generation is a counter in every handle, and a
 * sink accepts only handles of the child's current generation, so raising it revokes all older handles. A child without
 * an entry is at generation 0. So under a misspelt key, the revoked handles of generation 0 would be valid again.
 */
export const knownGenerations: LintRule = {
  id: 'known-generations',
  level: 'MUST',
  clauses: ['CEF-DIG-05', 'CEF-DIG-04', 'AMB-30'],
  check: (document) => {
    const ids = document.children.map((child) => child.child_id);
    return Object.keys(document.generations)
      .filter((id) => !ids.includes(id))
      .map((id) => ({
        pointer: pointerOf(['generations', id]),
        message: `A generation is given for "${id}", which is no child of this composite; ${nearestNameAdvice(id, ids)}.`,
        remedy: `Use one of the child ids: ${ids.map((known) => `"${known}"`).join(', ')}.`,
      }));
  },
};
