/**
 * A *reason* says as data why a rule was violated: it has a code, the facts that belong to the code, and the events that show it. A code
 * names what was seen, and never what the program may look like inside, which `reports/explanation/rules/` infers. This file joins the
 * lists of codes. Stored records keep the codes, so a released code must keep its meaning.
 */
import * as z from 'zod';
import { COMPOSITE_REASONS } from './composite.ts';
import { COORDINATOR_REASONS } from './coordinator.ts';
import { DELEGATION_REASONS } from './delegation.ts';
import { HOOKS_REASONS } from './hooks.ts';
import { LOG_REASONS } from './log.ts';
import { PARTY_REASONS } from './party.ts';
import { POWER_REASONS } from './power.ts';
import { SAGA_REASONS } from './saga.ts';
import { SINK_REASONS } from './sink.ts';

export const REASONS = {
  ...COMPOSITE_REASONS,
  ...COORDINATOR_REASONS,
  ...DELEGATION_REASONS,
  ...HOOKS_REASONS,
  ...LOG_REASONS,
  ...POWER_REASONS,
  ...PARTY_REASONS,
  ...SAGA_REASONS,
  ...SINK_REASONS,
  /** The target's process has ended by itself, in any role. `how` is a phrase such as "exited with code 1". */
  'target/ended': ['how'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type ReasonCode = keyof typeof REASONS;

export interface Reason {
  readonly code: ReasonCode;
  readonly facts: Readonly<Record<string, string | number>>;
  /** This has the `seq` of each observation without which the failure cannot be understood. Even the shortest report shows these. */
  readonly events: readonly number[];
}

export const reason = <Code extends ReasonCode>(
  code: Code,
  facts: Readonly<Record<(typeof REASONS)[Code][number], string | number>>,
  events: readonly number[] = [],
): Reason => ({ code, facts, events });

const text = z.string().max(65_536);

/** Codes are an open set here, so that a new one does not make an old reader fail. */
export const ruleReasonSchema = z
  .object({
    rule: text.describe('The clause or property that was broken.'),
    code: text.describe('What was seen, as a permanent name.'),
    facts: z.record(text, z.union([text, z.number()])),
    events: z.array(z.int().min(0)).max(1_000).describe('`seq` of the events of the timeline that show it.'),
  })
  .meta({ id: 'Reason' });
export type RuleReason = Omit<Reason, 'code'> & { readonly rule: string; readonly code: string };

export const reasonsSchema = z
  .array(ruleReasonSchema)
  .max(1_000)
  .optional()
  .describe('Why the rules were broken, as far as that was seen. Cause and fix follow from it.');
