/** The result of `finality compare`. */
import * as z from 'zod';
import { scheduleStepSchema } from './failure.ts';
import type { Plain } from './plain.ts';
import { timelineSchema } from './timeline.ts';
import { propertyVerdictSchema } from './verdict.ts';

/** The verdict on a property in one of two drafts. */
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
  change: z.enum(['same', 'broken', 'repaired', 'sooner', 'later']),
});
export type ComparedProperty = Plain<typeof comparedPropertySchema>;

/** The shortest schedule that separates two drafts by a property. */
export const tellingScheduleSchema = z.object({
  property: z.string(),
  rule: z.string(),
  clauses: z.array(z.string()),
  falls: z.literal([0, 1]).describe('The draft in which the property fails.'),
  setting: z.string(),
  composite: z.string().optional().describe('If the run has several composites: the one whose steps are shown.'),
  schedule: z.array(scheduleStepSchema).describe('The steps as a report prints them. The last one is the violation.'),
  marked: z.array(z.int()).optional().describe('The indexes of the steps that show the violation together.'),
  parting: z
    .object({ common: z.int(), instead: z.array(z.string()) })
    .nullable()
    .describe('Both drafts take `common` steps; then the other draft does this instead. Null if it takes all steps.'),
  timeline: timelineSchema.optional().describe('Of the draft in which the property fails.'),
});
export type TellingSchedule = Plain<typeof tellingScheduleSchema>;

/** Whether the second draft keeps a claim of the source. */
const claimAnswerSchema = z.object({
  claim: z.string(),
  statement: z.string().optional(),
  property: z.string(),
  coordinator: z.literal('dishonest').optional(),
  verdict: z.enum(['proved', 'passed', 'broken', 'undecided']),
  detail: z
    .string()
    .describe('What the proof or the searches cover, the setting that breaks it, or why it is undecided.'),
  required: z.boolean().describe('Whether this answer can set the exit code.'),
  excuse: z.string().optional().describe('Why the draft need not keep the claim.'),
  inBaseline: z.boolean().optional().describe('The first draft was seen to break it too.'),
  steps: z.int().optional().describe('The length of the run in registry steps, which leave out timers and some reads.'),
  run: tellingScheduleSchema.optional(),
  isRunShown: z.literal(true).optional().describe('Every form of the report shows the run of this claim.'),
});
export type ClaimAnswer = Plain<typeof claimAnswerSchema>;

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

const changedRuleSchema = z.object({
  name: z.string().describe('Of a rule or a switch.'),
  about: z.string(),
  formerValue: z.string(),
  value: z.string(),
  clauses: z.array(z.string()),
});
export type ChangedRule = Plain<typeof changedRuleSchema>;

const affectedClauseSchema = z.object({
  clause: z.string(),
  statement: z.string(),
  because: z.array(z.string()).describe('The changed rules and violated properties that stand for this clause.'),
  related: z.array(z.string()).describe('Their other clauses.'),
});
export type AffectedClause = Plain<typeof affectedClauseSchema>;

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
  run: tellingScheduleSchema.optional(),
});
export type RepairsAnswer = Plain<typeof repairsAnswerSchema>;

const lostProofSchema = z.object({ property: z.string(), why: z.string() });
export type LostProof = Plain<typeof lostProofSchema>;

const decisionSchema = z.enum(['COMMIT', 'ABORT']);

/** What the harness does to a child in a vector. A `fault` waits for the next call of the child that it fits. */
const vectorStepSchema = z.discriminatedUnion('do', [
  z.object({ do: z.enum(['prepare', 'crash', 'log away', 'log back', 'revoke', 'stage another act']) }),
  z.object({ do: z.enum(['tell', 'decide']), value: decisionSchema }),
  z.object({ do: z.literal('advance'), ms: z.int().describe('For a promise with a TTL of `ttlMs`.') }),
  z.object({
    do: z.literal('fault'),
    fault: z.enum([
      'COMMIT before the write',
      'ABORT before the write',
      'write lost',
      'reply to the write lost',
      'ABORT before the reservation',
      'reservation refused',
      'post refused',
    ]),
  }),
]);
export type VectorStep = Plain<typeof vectorStepSchema>;

/** How a child looks from outside once it has done all that it owes. */
const childOutcomeSchema = z
  .object({
    child: z
      .enum(['never reserved', 'withdrawn', 'reserved', 'released', 'posted', 'posted twice', 'posted another act'])
      .describe('A reservation is `withdrawn` if it ended without a promise, and `released` if it ended after one.'),
    log: z.enum(['EMPTY', 'COMMIT', 'ABORT']),
  })
  .meta({ id: 'ChildOutcome' });
export type ChildOutcome = Plain<typeof childOutcomeSchema>;

const changeVectorSchema = z.object({
  position: z
    .enum(['any', 'first', 'middle', 'last'])
    .describe('Of the child among the children. It is `any` unless a draft has a `firstChild` or a `lastChild`.'),
  steps: z.array(vectorStepSchema),
  quietAfterMs: z.int().describe('For this long after the last step, a timer of a draft may still change the outcome.'),
  allowed: z
    .tuple([z.array(childOutcomeSchema), z.array(childOutcomeSchema)])
    .describe('The outcomes that each draft allows.'),
  needs: z.string().optional().describe('A message that the second draft sends in this vector, and the wire lacks.'),
  text: z
    .object({ steps: z.array(z.string()), allowed: z.tuple([z.string(), z.string()]) })
    .describe('The same as a report prints it.'),
});
export type ChangeVector = Plain<typeof changeVectorSchema>;

const changeVectorsSchema = z.object({
  summary: z.string(),
  list: z.array(changeVectorSchema),
  ttlMs: z.int(),
  addedTimersMs: z.array(z.int()).describe('The lengths of the timers that the drafts add to the child.'),
  searchedSteps: z.int().describe('Every script of up to this many steps was searched.'),
  missingMessages: z
    .array(z.string())
    .describe('The child of the second draft sends or receives these messages, and the wire lacks them.'),
  notes: z.array(z.object({ label: z.string(), text: z.string() })),
});
export type ChangeVectors = Plain<typeof changeVectorsSchema>;

const sinkOnVectorsSchema = z.object({
  target: z.string(),
  verdict: z.enum(['follows', 'does not follow', 'not judged']).describe('Whether the sink follows the second draft.'),
  summary: z.string(),
  vectors: z
    .array(
      z.object({
        follows: z.enum(['A', 'B', 'both', 'neither', 'not judged']).describe('A is the first draft, B the second.'),
        seen: childOutcomeSchema.optional(),
        text: z.string().describe('What was seen, or why the vector was not judged.'),
      }),
    )
    .describe('One for each of `vectors.list`, in that order.'),
});
export type SinkOnVectors = Plain<typeof sinkOnVectorsSchema>;

export const comparisonResultSchema = z.object({
  drafts: z.tuple([z.string(), z.string()]),
  options: z
    .string()
    .optional()
    .describe('The options of the command that the result depends on. Absent if there are none.'),
  children: z.int().describe('0 unless the drafts are of composites.'),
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
  schedules: z.array(tellingScheduleSchema),
  lostProofs: z
    .array(lostProofSchema)
    .optional()
    .describe('What is proved of the first draft and not of the second. Absent if no proof was attempted.'),
  claims: z
    .array(claimAnswerSchema)
    .optional()
    .describe('In the order in which they were answered. Absent for systems of your own.'),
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
    .describe('If the baseline is a published text: a comparison whose baseline keeps the claims.'),
  vectors: changeVectorsSchema
    .optional()
    .describe('With `--vectors` or `--sink`: scripts after which the children of the two drafts differ from outside.'),
  sink: sinkOnVectorsSchema.optional().describe('With `--sink`: what a real sink did in those scripts.'),
});
export type ComparisonResult = Plain<typeof comparisonResultSchema>;
