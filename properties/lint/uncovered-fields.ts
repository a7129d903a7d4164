import type { LintRule } from './finding.ts';

/**
 * Warns if the document expires later than its composite handle. No digest or signature covers the document's
 * `expires_at`, so anybody could have changed it (AMB-30). The handle's expiry is signed, and is the one that is
 * enforced.
 */
export const uncoveredFields: LintRule = {
  id: 'uncovered-fields',
  level: 'SHOULD',
  clauses: ['AMB-30', 'CEF-DIG-05'],
  check: (document) => {
    const signed = document.composite_handle?.expiresAt;
    return signed !== undefined && document.expires_at > signed
      ? [
          {
            pointer: '/expires_at',
            message: `The document expires at ${document.expires_at}; its composite handle, which binds, at ${signed}.`,
            remedy: 'Set expires_at no later than the expiresAt of the composite handle.',
          },
        ]
      : [];
  },
};
