/**
 * This file defines the results of `finality test` and `finality doctor`, which run a real program, the *target*. `test` runs named cases
 * and then searches over schedules of faults. `doctor` only checks that the target can be started and spoken to.
 */

import * as z from 'zod';
import { scheduleStepSchema } from './failure.ts';
import { type Plain, propertyIdSchema } from './plain.ts';
import { reasonsSchema } from './reasons/index.ts';
import { REMARK_FIELDS, remarkSchema } from './remarks/index.ts';
import { timelineSchema } from './timeline.ts';
import { checkVerdictSchema, couldNotRunCauseSchema } from './verdict.ts';

/** This says how binding a clause of the specification is. */
export const conformanceLevelSchema = z.enum(['MUST', 'SHOULD', 'MAY']);
export type ConformanceLevel = Plain<typeof conformanceLevelSchema>;

/** This is the result of one named test case. Its `schedule` has one line for each reaction of a party (a registry step). */
export const caseResultSchema = z.object({
  id: z.string(),
  title: z.string(),
  verdict: checkVerdictSchema,
  failed: z.array(z.object({ clause: z.string(), saw: z.string() })).describe('Observations that the clause forbids.'),
  kept: z.array(z.string()).describe('Clauses that the case checked and found kept.'),
  violated: z
    .array(z.object({ property: propertyIdSchema, rule: z.string() }))
    .describe('Properties that the observations of the case violate, each with its rule.'),
  reasons: reasonsSchema,
  schedule: z.array(scheduleStepSchema).describe('The events of the case, one line per registry step.'),
  hint: z.string().describe('The usual fix.'),
  warning: z
    .string()
    .optional()
    .describe('Of a case that holds: what no clause forbids, and people must know all the same.'),
  remarks: z.array(remarkSchema).optional().describe('What `warning` says, with its id and its meaning.'),
  timeline: timelineSchema.optional().describe('Of a failed case, and of one with a warning.'),
  messages: z
    .string()
    .optional()
    .describe(
      'Of a failed case: the latest messages; > to the implementation, < from it. Digests and signatures have numbers instead.',
    ),
  attempts: z.int().optional().describe('Of a case of hooks: how many calls and jobs it has interrupted.'),
  failedAttempt: z
    .string()
    .optional()
    .describe('Of a failed case of hooks: the name by which `--case` repeats only the attempt that has failed.'),
  savedSchedule: z
    .object({ id: z.string().describe('Also the name of its saved file.'), scenario: z.unknown() })
    .optional()
    .describe('Of a failed history of hooks: the shrunken history, as the scenario of a schedule without faults.'),
  finding: z
    .object({
      id: z.string().describe('Also the name of its saved file.'),
      harm: z.string(),
      cause: z.string(),
      faults: z.string().describe('The shortest schedule that does the harm.'),
      passes: z
        .string()
        .optional()
        .describe('The nearest schedule that passes, and how its writes and effects differ.'),
      schedules: z.int().describe('How many schedules of the search do it.'),
      reproduced: z
        .tuple([z.int(), z.int()])
        .describe('How many runs of that schedule failed, and how many there were.'),
      others: z
        .array(z.object({ harm: z.string().optional(), cause: z.string(), fix: z.string(), faults: z.string() }))
        .describe(
          'Causes that need another fix, and other harms, each with its first schedule. Only another harm has `harm`.',
        ),
      reactions: z
        .object({ model: z.string(), program: z.string() })
        .optional()
        .describe('Only of a party: what its model and the program do at the last event, as far as they differ.'),
    })
    .optional()
    .describe('Of a case that a search over faults has failed.'),
});
export type CaseResult = Plain<typeof caseResultSchema>;

/** This is the verdict on one clause over all cases. */
export const clauseResultSchema = z.object({
  clause: z.string(),
  level: conformanceLevelSchema,
  rule: z.string(),
  verdict: checkVerdictSchema,
  cases: z.array(z.string()).describe('The cases that led to the verdict.'),
});
export type ClauseResult = Plain<typeof clauseResultSchema>;

/** This is a random schedule in which an implementation breaks a rule, after shrinking. */
export const foundScheduleResultSchema = z.object({
  id: z.string().describe('Derived from the content; also the name of the saved file.'),
  label: z.string().describe('Clause or property.'),
  rule: z.string(),
  seen: z.array(z.string()).describe('For all rules that the shrunken schedule breaks.'),
  schedule: z.array(scheduleStepSchema),
  fix: z.string().nullable().describe('The usual fix; null if no case judges the rule.'),
  isReproduced: z
    .boolean()
    .describe('False if the failure was seen once, but not when the same schedule was replayed.'),
  run: z.int().nullable().describe('Index of the run, before shrinking; null if a file was replayed.'),
  breaks: z.array(z.string()).optional().describe('All clauses and properties that the shrunken schedule breaks.'),
  scenario: z.unknown().optional().describe("The shrunken scenario, in the role's own terms."),
  faults: z
    .array(z.object({ at: z.string(), fault: z.string(), text: z.string() }))
    .optional()
    .describe(
      'The faults that are left after shrinking: the call and its try, the name of the fault, and what it does.',
    ),
  case: caseResultSchema.optional().describe('The shrunken schedule as a failed case, with its timeline and messages.'),
  schedules: z.int().optional().describe('How many schedules of the search broke this first.'),
  /** The default search is the one that follows the named cases without being asked for. */
  isKnown: z
    .literal(true)
    .optional()
    .describe('Of a default search: a named case breaks the same, so this is no violation of its own.'),
});
export type FoundScheduleResult = Plain<typeof foundScheduleResultSchema>;

/** This is the search after the named cases. It injects faults into fixed *base* scenarios, and into randomly *drawn* ones. */
export const randomResultSchema = z.object({
  seed: z.string(),
  kept: z.int().describe('Number of schedules from a corpus, which are replayed before the random ones.'),
  runs: z.int(),
  requested: z.int(),
  planned: z
    .int()
    .optional()
    .describe('Only if the time budget ended the search: how many runs there would have been.'),
  found: z.array(foundScheduleResultSchema),
  /** Here `fault` says who is to blame: the target, its adapter, the harness, or a limit. */
  stuck: z
    .object({ fault: couldNotRunCauseSchema, why: z.string() })
    .nullable()
    .describe('Why the runs ended early, and whose fault it was; null if they did not.'),
  depth: z.int().optional().describe('The most faults in a schedule of a base scenario.'),
  byFaults: z.array(z.int()).optional().describe('How many of the runs had no fault, one, two, and so on.'),
  drawn: z.int().optional().describe('How many of the runs had a drawn scenario.'),
});
export type RandomResult = Plain<typeof randomResultSchema>;

/** This says how much a search over the faults at a program's calls has covered. */
export const searchResultSchema = z.object({
  subject: z.string().describe('What kind of program it is: "program", "service" or "MCP server", among others.'),
  /** The program was cut off from the network, so no call of it can have escaped the harness. */
  isContained: z.boolean(),
  /** The search has left out schedules that are unlikely to show anything new. */
  isPruned: z.boolean(),
  /** This says who calls whom. It is reported if the user has described several services, but nothing to check in them. */
  edges: z
    .array(
      z.object({
        action: z.string(),
        from: z.string(),
        to: z.string(),
        messages: z.array(z.string()),
        schedules: z.int().min(0),
      }),
    )
    .optional()
    .describe('Only of a system without a check: what its services have sent to each other without faults.'),
  isReplay: z.boolean().describe('Saved schedules were run in place of the search.'),
  seed: z.string(),
  time: z
    .object({
      mode: z.enum(['virtual', 'real']).describe('Whether the harness has moved the clock of the program.'),
      horizonMs: z.number().describe('What the program does later than this after the last fault is not seen.'),
      why: z.string().optional().describe('Why it ran in real time.'),
    })
    .optional(),
  notSeen: z
    .array(
      z.object({
        code: z.string(),
        facts: z.record(z.string(), z.string()),
        isGeneral: z.boolean().describe('It is a limit of the method, and nothing that this search has met.'),
      }),
    )
    .optional()
    .describe('The lines of `unseen` as codes, in the same order.'),
  levels: z.array(
    z.object({
      faults: z.int(),
      possible: z.int().describe('Schedules of this length that the runs with one fault less allow.'),
      planned: z.int().describe('Those that pruning and sampling left.'),
      ran: z.int(),
      failed: z.int(),
      notJudged: z.int(),
      notReached: z.int().describe('The program never made the call that a fault was planned for.'),
    }),
  ),
  unreached: z.array(z.string()).describe('The first 200 schedules with a fault that was never reached.'),
});
export type FaultSearchResult = Plain<typeof searchResultSchema>;

/** The pair has the number that was covered, and the total number. */
const shareSchema = z.tuple([z.int(), z.int()]);

/** This is a bound of the user's own model, against which one party is tested. `within` is a predicate that bounds its states. */
const partyBoundSchema = z.object({
  name: z.string().describe('Such as `within` or `faults.crash.bank`.'),
  unseen: z.string().describe('What lies beyond it, and was not tested.'),
});
export type PartyBound = Plain<typeof partyBoundSchema>;

/** This says what a program or a log was compared with, and how much of that model was covered. */
const partyResultSchema = z.object({
  system: z.string(),
  role: z.string().optional().describe('Absent for a log, whose lines say it.'),
  parties: z.array(z.string()),
  tests: z.int().describe('The tests that passed, each in a process of its own.'),
  events: z.int().describe('The events of those tests, or the lines of a log that were judged.'),
  lines: z.int().optional().describe('Only of a log: the lines that were read.'),
  logs: z.array(z.string()).optional().describe('Only of several logs: their names.'),
  isReplay: z.literal(true).optional(),
  search: z
    .object({
      isExhaustive: z
        .boolean()
        .describe('False if the model is too large, so that the totals are only what was found.'),
      systemStates: z.int(),
      seededRuns: z.int().describe('Runs of a model that is too large, from which tests were taken.'),
      seed: z.string(),
      states: shareSchema.describe("Covered and total. Like the next two, it is summed over the role's parties."),
      transitions: shareSchema,
      pairs: shareSchema.describe('Two successive transitions, also with a restart between them.'),
      bounds: z.array(partyBoundSchema).optional().describe('The bounds of the model that cut its paths short.'),
    })
    .optional(),
});

/** This says how much of the child's machine the cases covered: visited and total numbers. */
export const childMachineCoverageSchema = z.object({
  paths: z.tuple([z.int(), z.int()]),
  states: z.tuple([z.int(), z.int()]),
  transitions: z.tuple([z.int(), z.int()]),
});
export type ChildMachineCoverage = Plain<typeof childMachineCoverageSchema>;

/** This says which clauses for its role an implementation keeps. */
export const conformanceResultSchema = z.object({
  target: z.string(),
  options: z
    .string()
    .optional()
    .describe('The options that say how the target is started, killed and looked at, as a shell reads them.'),
  inCode: z
    .object({
      variable: z.string().optional().describe('What stands for a target that is a function or an object.'),
      options: z.record(z.string(), z.unknown()).describe('The options of the library that a repeat needs.'),
      variables: z
        .array(z.string())
        .optional()
        .describe('The names of further such options, whose values are code or secret.'),
    })
    .optional()
    .describe('A failure is repeated by a test, and not by a command.'),
  role: z.string().describe('What the target was tested as, for example sink.'),
  /** This says how the target has introduced itself. The key is `sink` for every role. */
  sink: z
    .object({ name: z.string(), version: z.string(), sinkId: z.string().optional() })
    .nullable()
    .describe('Null if the implementation never answered.'),
  suite: z.string().describe('Version of the suite; it rises when a case is added or changed.'),
  requirements: z.string().describe('The revision of the draft, and the set of its requirements.'),
  /** `strict` prevents partial outcomes. `mitigation` allows them, and compensates afterwards. */
  profile: z
    .enum(['strict', 'mitigation'])
    .nullable()
    .describe(
      'The strictest profile that it can be judged by: a sink that cannot prepare cannot have the strict one, and composites cannot with a log that breaks a rule. Null if that is not known.',
    ),
  level: conformanceLevelSchema.describe('The lowest binding level that counts.'),
  isShortRun: z.literal(true).optional().describe('Only if `cases` has selected the short run of the suite.'),
  clauses: z.array(clauseResultSchema),
  cases: z.array(caseResultSchema),
  coverage: childMachineCoverageSchema,
  random: randomResultSchema.nullable().describe('Null if no random schedules were requested.'),
  oddities: z.array(z.string()).describe('The texts of `remarks`.'),
  ...REMARK_FIELDS,
  unseen: z
    .array(z.string())
    .describe('What this run could not observe, and which real parts were replaced by substitutes.'),
  posture: z
    .array(z.string())
    .optional()
    .describe('Only of an agent: what a delegator has to do about it, after what was seen.'),
  search: searchResultSchema.optional().describe('Only of `finality test effects`.'),
  party: partyResultSchema.optional().describe('Only of `finality test party` and `finality check --system`.'),
});
export type ConformanceResult = Plain<typeof conformanceResultSchema>;

/** This is one step of a checkup, with a remedy if it failed. */
export const checkupStepSchema = z.object({
  step: z.string(),
  ok: z.boolean(),
  saw: z.string(),
  fix: z.string().nullable(),
  isJudged: z
    .literal(true)
    .optional()
    .describe('It does not keep the target from being tested, and `finality test` judges it. Only if it failed.'),
});
export type CheckupStep = Plain<typeof checkupStepSchema>;

/** This says whether an adapter can be used at all. */
export const checkupResultSchema = z.object({
  target: z.string(),
  role: z.string(),
  steps: z.array(checkupStepSchema),
  /** These are the texts of the warnings and notes. */
  oddities: z.array(z.string()),
});
export type CheckupResult = Plain<typeof checkupResultSchema>;
