/**
 * Ambiguities AMB-X01 to AMB-X03: the places where the three sources contradict each other. The sources are the
 * Internet-Draft on composites (`CEF-`), the note on the delegation gate (`GATE-`) and the article on sagas (`SAGA-`).
 *
 * A "strict composite" is one that promises all or nothing. The switch `provider_autovoid` says whether a provider lets
 * a reservation expire by itself.
 */
import type { Ambiguity } from './types.ts';

export const AMBIGUITIES_ACROSS: readonly Ambiguity[] = [
  {
    id: 'AMB-X01',
    clauses: ['SAGA-14', 'CEF-TIM-09', 'CEF-PRE-22'],
    clausesText: 'SAGA-14, CEF-TIM-09, CEF-PRE-22',
    tension: 'The article on sagas lets a tentative hold expire. The Internet-Draft forbids that for a prepared child.',
    options: '-',
    safestReading: 'the Internet-Draft wins inside a strict composite',
    recommendation: "Inside a strict composite the Internet-Draft's rule holds (AMB-25).",
    switch: 'uses `provider_autovoid`',
  },
  {
    id: 'AMB-X02',
    clauses: ['CEF-CMP-06', 'GATE-30', 'SAGA-66', 'SAGA-67', 'SAGA-68'],
    clausesText: 'CEF-CMP-06, GATE-30, SAGA-66..68',
    tension:
      'The sources have three notions of closure: a compensation has taken effect, an acknowledgement has arrived, or the saga is reconciled.',
    options: '-',
    safestReading: 'three separate facts, strongest needed for business closure',
    recommendation: 'They are three separate facts, and a saga closes when all that apply are true.',
    switch: 'no switch',
  },
  {
    id: 'AMB-X03',
    clauses: ['CEF-CMP-02', 'GATE-28', 'SAGA-33'],
    clausesText: 'CEF-CMP-02, GATE-28, SAGA-33',
    tension:
      'The Internet-Draft wants a new handle for each compensation, and the other two sources want one key across retries. An A2A task cannot prepare.',
    options: '-',
    safestReading: "key identifies the obligation, handle identifies the attempt's authority",
    recommendation:
      'The key names the obligation, and the handle authorizes one attempt. Of the attempts under a key at most one takes effect. An A2A task is a child that cannot prepare, unless it offers to.',
    switch: 'no switch',
  },
];
