import { childPointer, type LintRule, mistakesOfChildren } from './finding.ts';

/**
 * AMB-31: a handle should live at least as long as its child's TTL. Its expiry matters only at the prepare, but a handle that expires
 * before its reservation is probably a mistake.
 */
export const handleLifetime: LintRule = {
  id: 'handle-lifetime',
  level: 'SHOULD',
  clauses: ['AMB-31', 'CEF-DIG-05'],
  check: (document) =>
    mistakesOfChildren(document, (child, index) => {
      const { handle } = child;
      if (handle === undefined || handle.expiresAt <= document.issued_at) return undefined;
      const lifetime = handle.expiresAt - document.issued_at;
      if (lifetime >= child.ttl_ms) return undefined;
      return {
        pointer: childPointer(index, 'handle', 'expiresAt'),
        message: `The handle of "${child.child_id}" lives ${lifetime} ms, its reservation ${child.ttl_ms} ms.`,
        remedy: 'Issue the handle with a later expiresAt, or shorten ttl_ms.',
      };
    }),
};
