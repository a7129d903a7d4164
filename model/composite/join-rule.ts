/**
 * Parses the join rule of a composite, which says how many of the required children must post: all of them, k
 * (`QUORUM(k)`), or one (`BEST_EFFORT`). The rule also decides what the coordinator calls a success (CEF-JOIN-01..05,
 * CEF-PRE-14, AMB-10, AMB-11).
 */
import * as z from 'zod';
import type { CompositeState } from '../names.ts';

/** A parsed join rule. Only QUORUM has k. */
export type JoinRule =
  | { readonly kind: 'ALL_REQUIRED' | 'ALL_THEN_OPTIONAL' | 'BEST_EFFORT' }
  | { readonly kind: 'QUORUM'; readonly k: number };

/** The coordinator's name for the outcome once enough children have taken effect. */
export type JoinOutcome = Extract<CompositeState, 'EFFECTUATED' | 'QUORUM_MET' | 'ATTEMPTED'>;

const QUORUM = /^QUORUM\((0|[1-9][0-9]{0,5})\)$/;

/** Returns null if the text is not a join rule. */
export function parseJoinRule(text: string): JoinRule | null {
  if (text === 'ALL_REQUIRED' || text === 'ALL_THEN_OPTIONAL' || text === 'BEST_EFFORT') return { kind: text };
  const k = QUORUM.exec(text)?.[1];
  return k === undefined ? null : { kind: 'QUORUM', k: Number(k) };
}

/**
 * Each rule has only one spelling, because the composite's digest covers the text: QUORUM(02) would give another digest
 * than QUORUM(2).
 */
export const joinRuleSchema = z
  .string()
  .refine((rule) => parseJoinRule(rule) !== null, {
    error: 'this is no join rule',
    params: { remedy: 'Write ALL_REQUIRED, ALL_THEN_OPTIONAL, QUORUM(k) with a number k, or BEST_EFFORT.' },
  })
  .meta({ pattern: `^(ALL_REQUIRED|ALL_THEN_OPTIONAL|BEST_EFFORT)$|${QUORUM.source}` });

/** Returns how many children must post, if `children` is the number of required ones. */
export function minPostsOf(rule: JoinRule, children: number): number {
  switch (rule.kind) {
    case 'ALL_REQUIRED':
    case 'ALL_THEN_OPTIONAL':
      return children;
    case 'QUORUM':
      return Math.min(rule.k, children);
    case 'BEST_EFFORT':
      return Math.min(1, children);
  }
}

export function successStateOfJoinRule(rule: JoinRule): JoinOutcome {
  switch (rule.kind) {
    case 'ALL_REQUIRED':
    case 'ALL_THEN_OPTIONAL':
      return 'EFFECTUATED';
    case 'QUORUM':
      return 'QUORUM_MET';
    case 'BEST_EFFORT':
      return 'ATTEMPTED';
  }
}
