/**
 * This file defines the result of `finality compare A B`, which tells an author what a change of a specification breaks. The draft A is the
 * *baseline*, and B is the changed draft. Every pair in the result has the baseline first.
 *
 * The result has two main parts. `claims` says whether B keeps each guarantee of the specification, such as atomicity. `properties` has the
 * verdicts of both drafts on all properties. If B is worse in a property that stands for no claim, that is a *departure*, which the author
 * may accept. "The source" in a text below is the specification.
 */

import * as z from 'zod';
import { changeVectorsSchema, sinkOnVectorsSchema } from './change-vectors-result.ts';
import { scheduleStepSchema } from './failure.ts';
import type { Plain } from './plain.ts';
import { REMARK_FIELDS } from './remarks/index.ts';
import { timelineSchema } from './timeline.ts';
import { propertyVerdictSchema } from './verdict.ts';

/** These are the indexes of the two drafts in every pair. */
export const BASELINE = 0;
export const CHANGED = 1;
export type ComparedSide = typeof BASELINE | typeof CHANGED;
export const otherSide = (side: ComparedSide): ComparedSide => (side === BASELINE ? CHANGED : BASELINE);

/** This is the verdict on a property in one of two drafts. */
export const comparedVerdictSchema = z.object({
  verdict: propertyVerdictSchema,
  claimed: z.boolean().describe('Whether the draft makes the assumptions that the property needs.'),
  steps: z
    .int()
    .nullable()
    .describe(
      'Registry steps of the shortest schedule that violates it. Null if none does, or if the seeded runs of both drafts violate it.',
    ),
  upTo: z
    .int()
    .nullable()
    .describe('If the property is not judged: no schedule of up to this many registry steps violates it.'),
  runs: z
    .int()
    .nullable()
    .describe(
      'If only a clock or the end of a run can show a violation: the number of seeded runs, none of which violates it.',
    ),
  why: z.string().optional().describe('Why it is not judged or not exercised, or is violated without a schedule.'),
});
export type ComparedVerdict = Plain<typeof comparedVerdictSchema>;

export const comparedPropertySchema = z.object({
  property: z.string(),
  verdicts: z.tuple([comparedVerdictSchema, comparedVerdictSchema]),
  /**
   * `broken` means that only the changed draft violates the property, and `repaired` that only the baseline does. If
   * both do, the changed draft's shortest counterexample may be shorter (`sooner`) or longer (`later`).
   */
  change: z.enum(['same', 'broken', 'repaired', 'sooner', 'later']),
});
export type ComparedProperty = Plain<typeof comparedPropertySchema>;

/** This is the shortest schedule that violates a property in one draft and not in the other. */
export const separatingScheduleSchema = z.object({
  property: z.string(),
  rule: z.string(),
  clauses: z.array(z.string()),
  falls: z.literal([BASELINE, CHANGED]).describe('The draft in which the property fails.'),
  /** This is the name of the search that has found the schedule. */
  setting: z.string(),
  composite: z.string().optional().describe('If the run has several composites: the one whose steps are shown.'),
  schedule: z.array(scheduleStepSchema).describe('The steps as a report prints them. The last one is the violation.'),
  marked: z.array(z.int()).optional().describe('The indexes of the steps that show the violation together.'),
  touched: z
    .array(z.string())
    .optional()
    .describe(
      'The kinds of events and the codes that either draft has from the step at which they part, as the registry of clauses names them.',
    ),
  /** This is the step at which the two drafts diverge. */
  parting: z
    .object({ common: z.int(), instead: z.array(z.string()) })
    .nullable()
    .describe('Both drafts take `common` steps; then the other draft does this instead. Null if it takes all steps.'),
  replay: z.string().optional().describe('The command that replays the failure file of this run.'),
  timeline: timelineSchema.optional().describe('Of the draft in which the property fails.'),
});
export type SeparatingSchedule = Plain<typeof separatingScheduleSchema>;

/** This says whether the changed draft keeps a claim of the specification. */
const claimAnswerSchema = z.object({
  claim: z.string(),
  statement: z.string().optional(),
  property: z.string(),
  /** Atomicity is claimed twice: with an honest coordinator, and with one that may lie. This marks the second claim. */
  coordinator: z.literal('dishonest').optional(),
  /** `passed` means that there is no proof, but that bounded searches have found no violation. */
  verdict: z.enum(['proved', 'passed', 'broken', 'undecided']),
  detail: z
    .string()
    .describe('What the proof or the searches cover, the setting that breaks it, or why it is undecided.'),
  lostProof: z
    .string()
    .optional()
    .describe('If the claim has only passed: what blocks its proof, or why none can be attempted.'),
  required: z.boolean().describe('Whether this answer can set the exit code.'),
  excuse: z.string().optional().describe('Why the draft need not keep the claim.'),
  inBaseline: z.boolean().optional().describe('The first draft was seen to break it too.'),
  steps: z.int().optional().describe('The length of the run in registry steps, which leave out timers and some reads.'),
  run: separatingScheduleSchema.optional(),
  isOwn: z.literal(true).optional().describe("The claim is a property that the draft's file defines."),
  isFurther: z
    .literal(true)
    .optional()
    .describe('The claim is checked with the other properties, and is listed only because the change breaks it.'),
  isRunShown: z.literal(true).optional().describe('Every form of the report shows the run of this claim.'),
});
export type ClaimAnswer = Plain<typeof claimAnswerSchema>;

export const isUnderHonestCoordinator = ({ coordinator }: Pick<ClaimAnswer, 'coordinator'>): boolean =>
  coordinator === undefined;

export const isKept = ({ verdict }: Pick<ClaimAnswer, 'verdict'>): boolean =>
  verdict === 'proved' || verdict === 'passed';

/** This is one transition in which the statecharts of the two drafts differ. */
const transitionChangeSchema = z
  .object({
    machine: z.string(),
    change: z.enum(['added', 'removed', 'redirected', 'changed', 'reordered']),
    from: z.string(),
    trigger: z.string().describe('An event, `always`, or a part of the state, such as `entry`.'),
    guard: z.string().describe('This field and the following ones are empty where they do not apply.'),
    to: z.string(),
    actions: z.string(),
    formerTo: z.string(),
    formerActions: z.string(),
  })
  .meta({ id: 'TransitionChange' });
export type TransitionChange = Plain<typeof transitionChangeSchema>;

/** This is a named option of the model that has another value in the changed draft. */
const changedRuleSchema = z.object({
  name: z.string().describe('Of a rule or a switch.'),
  about: z.string(),
  formerValue: z.string(),
  value: z.string(),
  clauses: z.array(z.string()),
});
export type ChangedRule = Plain<typeof changedRuleSchema>;

/** This is a clause of the specification that the author must rewrite, because the change makes it untrue. */
const affectedClauseSchema = z.object({
  clause: z.string(),
  statement: z.string(),
  because: z.array(z.string()).describe('The changed rules and violated properties that stand for this clause.'),
  related: z.array(z.string()).describe('Their other clauses.'),
});
export type AffectedClause = Plain<typeof affectedClauseSchema>;

/**
 * Authors change `reference`, which has our repairs of the specification, but they edit a text that lacks those
 * repairs. So atomicity is checked again with most repairs undone. If it then fails, `needs` names a repair that the
 * author must propose together with the change.
 */
const repairsAnswerSchema = z.object({
  takenBack: z.array(z.string()).describe('The switches that were given their values of `published`.'),
  remaining: z.array(z.string()).describe('The repairs that were kept.'),
  setByAuthor: z.array(z.string()).describe('The repairs whose switches the draft sets itself.'),
  verdict: claimAnswerSchema.shape.verdict,
  detail: z.string(),
  needs: z
    .object({
      repair: z.string(),
      ambiguity: z.string(),
      clauses: z.array(z.string()),
      passage: z.string().describe('What the Internet-Draft says, in our words.'),
      remedy: z.string(),
      breaksIn: z
        .string()
        .describe('The draft of the run. With this one repair more, the same search finds no violation.'),
    })
    .optional(),
  run: separatingScheduleSchema.optional(),
});
export type RepairsAnswer = Plain<typeof repairsAnswerSchema>;

const lostProofSchema = z.object({ property: z.string(), why: z.string() });
export type LostProof = Plain<typeof lostProofSchema>;

export const comparisonResultSchema = z.object({
  drafts: z.tuple([z.string(), z.string()]),
  options: z
    .string()
    .optional()
    .describe('The options of the command that the result depends on. Absent if there are none.'),
  children: z.int().describe('0 unless the drafts are of composites.'),
  /** Both drafts are searched in several settings. A setting is a number of children with a set of allowed faults. */
  settings: z.array(
    z.object({
      name: z.string(),
      states: z.tuple([z.int(), z.int()]),
      upTo: z
        .tuple([z.int().nullable(), z.int().nullable()])
        .describe('The number of registry steps up to which every schedule was searched; null if all were.'),
    }),
  ),
  properties: z.array(comparedPropertySchema),
  schedules: z.array(separatingScheduleSchema),
  lostProofs: z
    .array(lostProofSchema)
    .optional()
    .describe(
      'What lacks a proof in the second draft without being violated: a claim, or a rule that is proved of the first. Absent if no proof was attempted.',
    ),
  claims: z
    .array(claimAnswerSchema)
    .optional()
    .describe('In the order in which they were answered. Absent for systems of your own.'),
  preventsEveryCommit: z
    .literal(true)
    .optional()
    .describe('Without faults, a child of the first draft can post, and no child of the second draft can.'),
  accepted: z
    .array(z.string())
    .optional()
    .describe('The departures that `--accept` names. They do not set the exit code.'),
  transitions: z
    .array(transitionChangeSchema)
    .optional()
    .describe('In which the charts differ. Absent for systems of your own.'),
  changedRules: z.array(changedRuleSchema).optional(),
  neverTaken: z
    .array(transitionChangeSchema)
    .optional()
    .describe('Written in the draft file, and taken by no search or proof of the claims.'),
  repairs: repairsAnswerSchema
    .optional()
    .describe(
      'Whether Theorem 1 and NoSplit also hold with most repairs of the Internet-Draft taken back. It never sets the exit code.',
    ),
  affectedClauses: z.array(affectedClauseSchema).optional(),
  betterComparison: z
    .object({ advice: z.string(), command: z.string() })
    .optional()
    .describe('If the first draft is a published text: a comparison whose first draft keeps the claims.'),
  vectors: changeVectorsSchema
    .optional()
    .describe('With `--vectors` or `--sink`: scripts after which the children of the two drafts differ from outside.'),
  sink: sinkOnVectorsSchema.optional().describe('With `--sink`: what a real sink did in those scripts.'),
  ...REMARK_FIELDS,
});
export type ComparisonResult = Plain<typeof comparisonResultSchema>;
