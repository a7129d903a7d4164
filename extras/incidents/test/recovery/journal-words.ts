/** Journals for the tests of the recovery view: the one that is shipped as an example, and what is made of it. */
import { readFileSync } from 'node:fs';
import { SagaJournal } from '../../../../extras/incidents/recovery/journal.ts';
import { type RecoveryQuestion, recoveryOf } from '../../../../extras/incidents/recovery/recovery.ts';
import type { Recovery } from '../../../../properties/results/recovery.ts';

export const EXAMPLE = new URL('../../../../examples/journals/crashed-refund.trace.ndjson', import.meta.url);
export const AT = Date.parse('2026-12-21T03:00:00Z');

/** The lines of the example: its header, and 15 entries. */
export const lines = (): readonly string[] => readFileSync(EXAMPLE, 'utf8').trimEnd().split('\n');

/** An entry of that saga, or of another one. */
export const entry = (seq: number, type: string, members: object): string => {
  const at = AT - 2_900_000 + seq;
  return JSON.stringify({
    seq,
    at,
    type,
    composite: 'order-4711',
    party: 'orders-flow',
    role: 'coordinator',
    ...members,
  });
};

/** What the orchestrator writes if it comes back, asks, and ends the saga. */
export const ENDED: readonly string[] = [
  entry(15, 'step.resolved', { child: 'payment', status: 'absent' }),
  entry(16, 'inverse.called', { child: 'order', key: 'cancel/4711' }),
  entry(17, 'inverse.answered', { child: 'order', outcome: 'ok' }),
  entry(18, 'saga.reconciled', { holds: true }),
  entry(19, 'saga.closed', { state: 'compensated' }),
];

export function seen(texts: readonly string[], question: Partial<RecoveryQuestion> = {}): Recovery {
  const journal = new SagaJournal(question.workflows);
  for (const [index, text] of texts.entries()) {
    journal.begin(`journal-${index + 1}`);
    journal.write(new TextEncoder().encode(text));
    journal.end();
  }
  return recoveryOf(journal, { files: [], now: AT, patienceMs: 300_000, ...question });
}

export const journalOf = (some: readonly string[]): string => `${some.join('\n')}\n`;
