import { childPointer, type LintRule, mistakesOfChildren } from './finding.ts';

/**
 * CEF-DIG-15 demands a reuse policy that fits the kind of effect. A child's handle that is used up authorizes nothing more (CEF-DIG-23),
 * and serves one composite (CEF-DIG-25). So inside a composite, every handle must be for a single use.
 */
export const handleReusePolicy: LintRule = {
  id: 'handle-reuse-policy',
  level: 'MUST',
  clauses: ['CEF-DIG-15', 'CEF-DIG-23', 'CEF-DIG-25'],
  check: (document) =>
    mistakesOfChildren(document, (child, index) => {
      const policy = child.handle?.reusePolicy;
      if (policy === undefined || policy === 'SINGLE_USE') return undefined;
      return {
        pointer: childPointer(index, 'handle', 'reusePolicy'),
        message: `The handle of "${child.child_id}" has the reuse policy "${policy}"; a child handle is used once.`,
        remedy: 'Issue the handle with "reusePolicy": "SINGLE_USE".',
      };
    }),
};
