/**
 * The zod schemas of the requests that a party gets, and of its response. A line of a log holds one of each. The texts in `describe` go into the
 * published JSON Schema. See docs/extras/own-models/party-contract.md.
 */
import * as z from 'zod';

const object = z.looseObject;
const name = z.string().min(1).max(4_096);
const event = object({ type: name });
const MAX_ITEMS = 10_000;
const listOf = <Item extends z.ZodType>(item: Item) => z.array(item).max(MAX_ITEMS).nullish();

export const responseSchema = object({
  sends: listOf(object({ to: name.describe('The id of a party, or a role for all its other parties.'), event })),
  timers: object({
    start: listOf(object({ id: name.describe('Chosen by the program.'), ms: z.number().min(0) })),
    cancel: listOf(name),
  }).nullish(),
  invokes: object({
    start: listOf(
      object({
        id: name.describe('Chosen by the program.'),
        name: name.describe("The promise's src in the model, or its id, or the state that invokes it."),
        input: z.unknown().optional(),
      }),
    ),
    cancel: listOf(name),
  }).nullish(),
  waits: z.boolean().nullish().describe('The message is not taken now, and stays in the network.'),
  state: object({
    value: z.unknown().optional().describe("The machine's state after the step, as XState writes it."),
    context: z.record(z.string(), z.unknown()).nullish().describe('Fields of the context after the step.'),
  }).nullish(),
});
export type Response = z.infer<typeof responseSchema>;

export const identitySchema = object({
  id: name.describe('Which party the program is, such as "bank" or "acceptor 2".'),
  role: name,
  index: z.int().min(0).describe('Its place among the parties of its role, from 0.'),
  input: z.unknown().optional().describe("The input of this party's machine."),
  parties: z.record(z.string(), z.array(name)).describe('The ids of all parties, by role.'),
});
export type PartyIdentity = z.infer<typeof identitySchema>;

/** One method for each kind of event. */
export const EVENT_METHODS = {
  /** The party begins. Enter the initial state, with its entry actions. The params may also have `input`. */
  'party.start': { params: identitySchema, result: responseSchema },
  /** The party begins again after a crash, with the params of its start. */
  'party.restart': { params: identitySchema, result: responseSchema },
  /** A message arrives. `event` has its `type`, its data, and in `from` the id of the sender. */
  'party.message': { params: object({ event: object({ type: name, from: name }) }), result: responseSchema },
  /** One of the role's `spontaneous` events or `faults` happens. */
  'party.event': { params: object({ event }), result: responseSchema },
  /** A timer of yours fires. */
  'party.timer': { params: object({ id: name }), result: responseSchema },
  /**
   * A promise of yours ends. `outcome` is `"done"` with `output`, or `"error"` with `error`. `output` is absent if the
   * model lists none.
   */
  'party.promise': {
    params: object({
      id: name,
      outcome: z.enum(['done', 'error']),
      output: z.unknown().optional(),
      error: z.unknown().optional(),
    }),
    result: responseSchema,
  },
} as const;
export type EventMethod = keyof typeof EVENT_METHODS;

export type PartyRequest = {
  [Method in EventMethod]: {
    readonly method: Method;
    readonly params: z.infer<(typeof EVENT_METHODS)[Method]['params']>;
  };
}[EventMethod];

export const logLineSchema = object({
  seq: z.int().describe("A whole number, one more than in this party's line before, also across a restart."),
  party: name
    .nullish()
    .describe('Any name that tells the parties apart. Several parties in one log are not judged without it.'),
  method: z
    .enum(Object.keys(EVENT_METHODS) as EventMethod[])
    .describe('The method of the event. `initialize` is not logged.'),
  params: z.record(z.string(), z.unknown()).describe('The params of the event.'),
  result: responseSchema.describe("The program's response to it."),
});
