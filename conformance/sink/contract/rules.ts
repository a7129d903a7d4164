/**
 * The rules that our wire contract (docs/adapter.md) sets for a sink, beside the clauses of the Internet-Draft. Checks name a rule by its key, and
 * reports print its sentence.
 */

import { type ClauseId, isClauseId } from '../../../model/registry/index.ts';
import { COMMON_RULES } from '../../harness/contract/rules.ts';

export const SINK_RULES = {
  ...COMMON_RULES,
  'CONTRACT-PREPARE':
    'A good handle for what is staged is answered PREPARED if the log and the provider answer and nothing is decided.',
  'CONTRACT-RECEIPT':
    'The decision of a receipt is that of its answer, and its time is that of the clock that initialize and clock.advance set.',
  'CONTRACT-REPORTS': 'What sink.effects and sink.reservations say is what the provider has.',
  'CONTRACT-STATES':
    'What a sink says of a child is possible, given what was seen at the log, at the provider and on the wire.',
  'CONTRACT-STAGING': 'What is staged is durable once that was answered.',
  'CONTRACT-KEYS':
    'Before it repeats a post for which the provider may have forgotten the key, it looks the effect up.',
  'CONTRACT-COMPENSATION':
    'A good compensation takes effect if its child has an effect and only then, and its answer is what the provider has.',
  'CONTRACT-ISSUED': 'A sink reserves and posts only for a child that was issued.',
  'CONTRACT-WRITER': 'A sink writes to the log under its own sinkId.',
} as const;

/** What a check tests: a clause of the Internet-Draft, or a rule of the contract. */
export type Rule = ClauseId | keyof typeof SINK_RULES;

export const isRule = (id: string): id is Rule => Object.hasOwn(SINK_RULES, id) || isClauseId(id);
