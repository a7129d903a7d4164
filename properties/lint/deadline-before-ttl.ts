import { childPointer, type LintRule, mistakesOfChildren } from './finding.ts';

/**
 * AMB-31: the coordinator's deadline must be shorter than each required child's TTL, or that child's timer may abort the composite before
 * the coordinator decides.
 */
export const deadlineBeforeTtl: LintRule = {
  id: 'deadline-before-ttl',
  level: 'SHOULD',
  clauses: ['AMB-31', 'CEF-COO-04', 'CEF-TIM-01'],
  check: (document) =>
    mistakesOfChildren(document, (child, index) => {
      if (!child.required || document.deadline_ms < child.ttl_ms) return undefined;
      return {
        pointer: childPointer(index, 'ttl_ms'),
        message: `"${child.child_id}" is reserved for ${child.ttl_ms} ms; the deadline is not before that.`,
        remedy: 'Shorten deadline_ms below every ttl_ms, or lengthen this ttl_ms.',
      };
    }),
};
