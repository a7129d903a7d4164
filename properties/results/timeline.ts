/**
 * A timeline is a run as a sequence diagram shows it: who did what and when, what led to it, in which state each party was, and what each
 * property had said so far. `../timeline.ts` makes one from a trace, and reports draw it. Nothing in a timeline influences a verdict. Its
 * events refer to each other and to parties by index, so code that removes one must shift those indexes (`../last-events.ts`).
 */
import * as z from 'zod';
import type { Plain } from './plain.ts';
import { reasonsSchema } from './reasons/index.ts';
import { propertyVerdictSchema } from './verdict.ts';

/**
 * Each kind has its own symbol in a diagram. `log` is an access to the decision log. `outage` means that a party can no
 * longer reach something, and `restart` that it runs or reaches it again. `effect` is a change in the real world, such
 * as a payment. `fault` is any injected fault other than a crash or an outage.
 */
export const TIMELINE_EVENT_KINDS = [
  'message',
  'log',
  'timer',
  'crash',
  'restart',
  'outage',
  'effect',
  'fault',
  'other',
] as const;

const index = z.int().min(0);
const text = z.string().max(65_536);

const sourceLineSchema = z.object({
  file: text.describe('Relative to the working directory of the run.'),
  line: z.int().min(1),
  column: z.int().min(1).optional(),
});
/** A place in the user's own code. */
export type SourceLine = Plain<typeof sourceLineSchema>;

const timelineEventSchema = z.object({
  seq: index.describe('Its line in the trace, counted from 0.'),
  at: index.describe("Milliseconds on the run's clock. If it has none, the number of the step."),
  party: index.describe('Index of the party that did it, or that noticed it.'),
  kind: z.enum(TIMELINE_EVENT_KINDS),
  text: text.describe('What the party did, without its name.'),
  form: z
    .enum(['event', 'fault'])
    .optional()
    .describe('The party does not act: the text is an event at it, or a fault that it suffers.'),
  cause: index.optional().describe('Index of the event that led to it. An arrow if that is an event of another party.'),
  message: text.optional().describe('In the explorer: the name of the message that arrives with this event.'),
  with: index
    .optional()
    .describe('Index of another party that takes part at the same moment, for example the log that is asked.'),
  until: index.optional().describe('Index of the event up to which the party `with` is busy with this call.'),
  sender: text.optional().describe('The event is a statement to a store, and this names what has sent it.'),
  call: index.optional().describe('Index of the call in `calls` that it is a part of.'),
  source: sourceLineSchema.optional().describe("The line of the user's code that has sent the statement or request."),
  isOfAll: z.literal(true).optional().describe('No party did it: the text is a whole sentence about the run.'),
  isResult: z.literal(true).optional().describe('It says what became of the event before it: the two are one step.'),
  isLost: z
    .literal(true)
    .optional()
    .describe('It sends a message to the party `with`, which never gets it; or the log `with` does not answer.'),
  isClaim: z.literal(true).optional().describe('The party only says that the effect has happened.'),
  reply: z
    .enum(['arrives', 'lost'])
    .optional()
    .describe('It answers the call that is its `cause`, and this becomes of the answer.'),
  providerCall: z
    .enum(['reserve', 'post', 'release'])
    .optional()
    .describe('The call to a provider that has this effect.'),
  wrote: text.optional().describe('The value that the party learns it has written to the log.'),
  read: text.optional().describe('The decision that the party has read in the log.'),
  isDetail: z.literal(true).optional().describe('It is no registry step, so a short schedule leaves it out.'),
  isImplied: z.literal(true).optional().describe('The next event says this too, so a short schedule leaves it out.'),
  states: z
    .array(z.tuple([index, text]))
    .max(10_000)
    .optional()
    .describe('The parties whose state changes, by index, with the new state.'),
  verdicts: z
    .array(z.tuple([index, propertyVerdictSchema]))
    .max(1_000)
    .optional()
    .describe('The properties whose verdict so far changes, by index, with the new verdict.'),
});
export type TimelineEvent = Plain<typeof timelineEventSchema>;

/** A chart is a state machine as a drawing needs it. Its first state is the initial one. */
const timelineChartSchema = z.object({
  role: text,
  states: z.array(text).max(4_096),
  arrows: z
    .array(z.object({ from: index, to: index, labels: z.array(text).max(4_096) }))
    .max(65_536)
    .describe('`from` and `to` are indexes of `states`; `labels` are the events that lead that way.'),
});
export type TimelineChart = Plain<typeof timelineChartSchema>;

const pointOfNoReturnSchema = z.object({
  event: index.describe('Index of the event after which no schedule ends well any more.'),
  instead: z
    .array(text)
    .max(1_000)
    .describe('Steps that were possible before it, and after which the act could still end well.'),
});

/** This says where a draft that passes this schedule diverges from the draft that fails it. */
const partingSchema = z.object({
  draft: text.describe('Another draft, under which the same schedule violates nothing.'),
  event: index.describe('Index of the first event that the other draft does not have.'),
  isMissing: z
    .literal(true)
    .optional()
    .describe('The other draft has this event too, and then does something that is missing here.'),
  instead: z
    .object({ party: text, text, state: text.optional().describe('The state of the party after it.') })
    .nullable()
    .describe('What happens there under the other draft. Null if nothing does.'),
});
export type DraftDivergence = Plain<typeof partingSchema>;

export const timelineSchema = z
  .object({
    clock: z.enum(['ms', 'steps']),
    parties: z
      .array(
        z.object({ name: text, role: text, chart: index.optional().describe('Index of its machine in `charts`.') }),
      )
      .max(10_000)
      .describe('In the order in which they are drawn; the decision log is one of them.'),
    properties: z.array(text).max(1_000),
    events: z.array(timelineEventSchema).max(1_000_000),
    omitted: index.describe('Number of earlier events that were left out because there are too many.'),
    witnesses: z.array(index).max(100).describe('Events that show the violation together; the last one completes it.'),
    charts: z.array(timelineChartSchema).max(100),
    calls: z.array(text).max(1_000_000).optional().describe('For hooks: their calls, such as `post(key-1)`.'),
    codeFrame: sourceLineSchema
      .extend({ firstLine: z.int().min(1), lines: z.array(text).max(100), caller: sourceLineSchema.optional() })
      .optional()
      .describe(
        "The line of the user's code at which the run has gone wrong, with the lines from `firstLine` on. A line of a shared function has its `caller`.",
      ),
    /**
     * The events alone show no violation, as in a run that repeats a cycle for ever and so never ends. `seen` is a
     * field of the failure that contains this timeline (`failure.ts`), and then describes what follows.
     */
    goesOn: z
      .literal(true)
      .optional()
      .describe('The violation lies in what follows the last event; `seen` tells that.'),
    reasons: reasonsSchema,
    /** This is the point of no return, which is the event that makes the violation unavoidable. */
    noReturn: z
      .union([
        pointOfNoReturnSchema,
        z.object({ unknown: text.describe('Why there is none, or why it could not be determined.') }),
      ])
      .optional(),
    parting: partingSchema.optional().describe('Where a draft that is right here does something else.'),
  })
  .meta({ id: 'Timeline' });
export type Timeline = Plain<typeof timelineSchema>;
