/** The members of version 2 that describe an application by its actions. docs/applications.md explains them. */
import * as z from 'zod';
import { MEANINGS } from './answer-schema.ts';
import { command, matching, name, oneOrMore, pointer, request, sql, variable, without } from './parts.ts';

const names = oneOrMore(name).optional();

const source = matching(
  /^(\/.*|header:\S+( .*\*.*)?|text:.*\*.*)$/,
  'This does not say where the value is',
  'Write a JSON pointer, "header:NAME", or "text:" and the text around it with * in its place.',
);
const keep = z.record(name, source).optional().describe('Values of the answer that later requests use as {NAME}.');

const step = z.strictObject({
  ...request,
  ...MEANINGS,
  keep,
  run: command.optional().describe('A command, in place of `call`. What it prints is its answer.'),
  sql,
  at: name.optional().describe('The service that gets the request, in place of the program.'),
  once: z.boolean().optional().describe('It is taken once, before the steps of the customers.'),
  before: name.optional().describe('It is taken just before this action, and not at the start.'),
});

const action = z.strictObject({
  ...request,
  ...MEANINGS,
  keep,
  run: command.optional().describe('A command, such as a nightly job, in place of `call`.'),
  after: names.describe('The actions that must be done first.'),
  holds: names.describe('The effects that are held once it is done.'),
  makes: names.describe('The effects that stand once it is done.'),
  undoes: names.describe('The effects that are gone once it is done.'),
  leaves: names.describe('The effects that it leaves as they are.'),
  atMost: z.literal([0, 1]).optional().describe('1: only one of two customers may succeed. 0: it must be refused.'),
  amount: z.number().positive().optional().describe('What it holds, takes or gives back at the provider.'),
  idempotent: z.boolean().optional().describe('Whether a client may repeat it.'),
  unpaid: z.boolean().optional().describe('The customer has not paid on the page of an earlier action.'),
  retry: z.literal('unless-booked').optional().describe('A client repeats it only if the books do not show it.'),
  without,
});

const invariant = z.strictObject({
  ...request,
  run: command.optional(),
  sql,
  each: pointer.optional().describe('The part of the answer that is looked at.'),
  unchangedAfter: name.optional().describe('After this action it gives what it gave before the first action.'),
});

const database = z.strictObject({
  kind: z.enum(['postgres', 'mysql']),
  env: variable.optional().describe('The variable that gets its URL.'),
  setup: command.optional().describe('Makes the tables, once. Each schedule gets a copy of what it leaves.'),
  server: matching(/^env:[A-Za-z_]\w*$/, 'This names no variable', 'Put the URL into a variable, and write "env:NAME".')
    .optional()
    .describe('The variable with the URL of a running server. Without it the harness starts one.'),
  ignore: z.array(z.string().min(1)).optional().describe('Statements with one of these texts are no fault points.'),
});
export type WrittenDatabase = z.infer<typeof database>;
export type DatabaseKind = WrittenDatabase['kind'];

/** The members that put a port of the harness before a store of the program. */
export const STORES = ['database', 'redis'] as const;

export const FLOW_MEMBERS = {
  redis: database
    .pick({ env: true, ignore: true })
    .optional()
    .describe('The harness starts an empty Redis, and each command is a fault point.'),
  database: database.optional().describe('The harness passes its wire through, and each statement is a fault point.'),
  client: command
    .optional()
    .describe('A script or a test that sends its requests to BASE_URL, in place of `given` and `actions`.'),
  given: z.array(step).optional().describe('Steps that each customer takes first, without faults.'),
  actions: z.record(name, action).optional().describe('The requests under test.'),
  always: z.record(name, invariant).optional().describe('Queries that find nothing in the end.'),
};

export type WrittenStep = z.infer<typeof step>;
export type WrittenAction = z.infer<typeof action>;
export type WrittenInvariant = z.infer<typeof invariant>;
