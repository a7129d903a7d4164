import { childPointer, isStrict, type LintRule, mistakesOfChildren } from './finding.ts';

/**
 * In a strict composite, no provider of a required child may end a reservation by itself, as a card authorization
 * lapses. That would be a release on a timer without asking the log, and another child may have posted by then
 * (AMB-25).
 */
export const providerExpiry: LintRule = {
  id: 'provider-expiry',
  level: 'MUST',
  clauses: ['AMB-25', 'CEF-PRE-22', 'CEF-PRE-10', 'CEF-TIM-09', 'CEF-PRF-10'],
  check: (document, switches) => {
    /** Read literally, the Internet-Draft accepts such a provider. This switch selects that reading. */
    const isExpiryAllowed = switches.provider_autovoid === 'at_time';
    if (!isStrict(document) || isExpiryAllowed) return [];
    return mistakesOfChildren(document, ({ child_id, required, sink }, index) => {
      if (!required || sink.provider_expiry_ms === undefined) return undefined;
      return {
        pointer: childPointer(index, 'sink', 'provider_expiry_ms'),
        message: `The provider behind "${child_id}" voids the reservation after ${sink.provider_expiry_ms} ms by itself.`,
        remedy: 'Have the void happen on ABORT only, or declare no_prepare and claim ef-composite-mitigation.',
      };
    });
  },
};
