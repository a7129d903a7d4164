/**
 * Ambiguities AMB-S01 to AMB-S05: the places where the article on sagas ("the text") is unclear or contradicts itself.
 * An orchestrator runs steps, records them in a journal, and undoes each by its "inverse" if a later one fails. A
 * "fence" is a provider's promise to refuse a request that is still on its way. README.md explains the fields.
 */
import type { Ambiguity } from './types.ts';

export const AMBIGUITIES_SAGA: readonly Ambiguity[] = [
  {
    id: 'AMB-S01',
    clauses: ['SAGA-09', 'SAGA-15', 'SAGA-51'],
    clausesText: 'SAGA-09/15/51',
    tension:
      'After a timeout the text says to ask for the status first, but also to retry an idempotent write under the same key.',
    options: 'status always; same-key retry counts as resolution for that class',
    safestReading: 'status first; same-key retry allowed only for class idempotent',
    recommendation:
      'The status comes first. Only an idempotent step may be retried in its place, as another attempt of the same action.',
    switch: '`idem_retry_resolves` = true, false',
  },
  {
    id: 'AMB-S02',
    clauses: ['SAGA-48', 'SAGA-49', 'SAGA-50'],
    clausesText: 'SAGA-48/49/50',
    tension: 'The answer "not found" is not final while the request may still be on its way.',
    options: 'final; final only with fence or after validity window',
    safestReading: 'needs fence or expired window',
    recommendation:
      'It is final only if the provider will refuse that request from now on. Otherwise the outcome is unknown.',
    switch: '`negative_status` = fenced, plain',
  },
  {
    id: 'AMB-S03',
    clauses: ['SAGA-22', 'SAGA-24', 'SAGA-25'],
    clausesText: 'SAGA-22/24/25',
    tension:
      'The saga must be recorded before its first effect, but the entry for an action holds results, so it seems to be written afterwards.',
    options: 'intent before call plus result after; one record after',
    safestReading: 'intent entry durable before every call',
    recommendation: 'Each attempt has two entries: its intent before the call, and its result after it.',
    switch: '`journal_order` = intent_first, after (mutation)',
  },
  {
    id: 'AMB-S04',
    clauses: ['SAGA-05', 'SAGA-59', 'SAGA-68'],
    clausesText: 'SAGA-05/59/68',
    tension:
      "An owner's acceptance closes a saga as compensated, although partially resolved is a final state of its own.",
    options: '-',
    safestReading: 'acceptance closes as partially_resolved(accepted)',
    recommendation: 'Acceptance closes it as partially resolved. Only reconciliation closes it as compensated.',
    switch: '`accept_closes_as` = partially_resolved, compensated',
  },
  {
    id: 'AMB-S05',
    clauses: ['SAGA-41', 'SAGA-42', 'SAGA-43'],
    clausesText: 'SAGA-41/42/43',
    tension:
      'A failed inverse stops the others unless a policy says otherwise. The text names no policy, and does not say whether running inverses stop.',
    options: '-',
    safestReading: 'stop new inverses, let running ones end, human task',
    recommendation:
      'Each workflow states its policy. By default no new inverse begins, running ones finish, and a person takes over.',
    switch: '`after_failed_inverse` = stop, policy',
  },
];
