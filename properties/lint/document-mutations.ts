/**
 * These two mutations break a document that claims the strict profile, and lint must refuse each result. M-53 gives it a quorum as its join
 * rule (CEF-JOIN-06, CEF-JOIN-14, CEF-PRF-01). M-54 gives it a required child that cannot prepare (CEF-PRE-13, CEF-PRF-01).
 * `withRegisteredText` adds the title and the clauses that `model/registry/` has under the mutation's id.
 */
import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import { type ClauseId, withRegisteredText } from '../../model/registry/index.ts';

interface DocumentMutation {
  readonly id: 'M-53' | 'M-54';
  readonly title: string;
  readonly clauses: readonly ClauseId[];
  readonly mutate: (document: CompositeDocument) => CompositeDocument;
}

const CHANGES: readonly Pick<DocumentMutation, 'id' | 'mutate'>[] = [
  {
    id: 'M-53',
    mutate: (document) => ({ ...document, join_rule: 'QUORUM(1)' }),
  },
  {
    id: 'M-54',
    mutate: (document) => ({
      ...document,
      children: document.children.map((child, index) =>
        index === 0 ? { ...child, required: true, sink: { ...child.sink, no_prepare: true } } : child,
      ),
    }),
  },
];

export const DOCUMENT_MUTATIONS: readonly DocumentMutation[] = CHANGES.map((row) => withRegisteredText(row));
