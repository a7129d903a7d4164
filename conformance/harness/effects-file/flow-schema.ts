/**
 * The schemas of the fields that describe an application: the steps that prepare a test (`given`), the requests under test (`actions`), the invariants
 * (`always`) and a database. `system-schema.ts` puts them together. The `describe` texts are copied into the reference in docs/, and
 * docs/extras/effects/applications.md explains the fields.
 */
import * as z from 'zod';
import { MEANINGS } from './answer-schema.ts';
import { command, name, oneOrMore, pointer, request, sql, stringWithPattern, variable, without } from './parts.ts';

const names = oneOrMore(name).optional();

/** How `keep` says where a response has a value. */
export const SOURCE = /^(\/.*|header:\S+( .*\*.*)?|text:.*\*.*)$/;

const source = stringWithPattern(
  SOURCE,
  'This does not say where the value is',
  'Write a JSON pointer, "header:NAME", or "text:" and the text around it with * in its place.',
);
const keep = z
  .record(name, source)
  .optional()
  .describe(
    'Values of the response that later requests use as `{NAME}`. Each is found by a JSON pointer, by `header:NAME`, or by the text around it, as in `text:name="csrf" value="*"` or `header:Location /carts/*`.',
  );

export const step = z.strictObject({
  ...request,
  ...MEANINGS,
  keep,
  run: command.optional().describe('A command, in place of `call`. What it prints is its response.'),
  sql,
  at: name.optional().describe('The provider that gets this request, in place of your program.'),
  once: z
    .boolean()
    .optional()
    .describe('With `true`, the step is taken once for all customers, before their own steps.'),
  before: name
    .optional()
    .describe('The name of an action. The step is taken just before that action, and not at the start.'),
});

export const action = z.strictObject({
  ...request,
  ...MEANINGS,
  keep,
  run: command
    .optional()
    .describe(
      'A command, such as a nightly job, in place of `call`. Its exit code 0 counts as the status 200, and any other as 500.',
    ),
  after: names.describe('The actions that must be done before this one.'),
  holds: names.describe('The `effects` or `books` that are held once the action is done.'),
  makes: names.describe('The `effects` or `books` that are applied once the action is done.'),
  undoes: names.describe('The `effects` or `books` that are reverted once the action is done.'),
  leaves: names.describe('The `effects` or `books` that the action must not change.'),
  atMost: z
    .literal([0, 1])
    .optional()
    .describe(
      'With 1, only one of two customers may succeed, until that success is undone. With 0, the program must refuse the action.',
    ),
  amount: z
    .number()
    .positive()
    .optional()
    .describe(
      "The amount that the action holds, takes or gives back, in the provider's unit. It may be a part of the whole.",
    ),
  idempotent: z.boolean().optional().describe('`false` says that clients never retry the action.'),
  unpaid: z
    .boolean()
    .optional()
    .describe(
      'With `true`, the customer has not yet paid on the payment page of an earlier action when this action is sent. Use it for an action that closes unpaid orders. The harness then lets the customer pay during the action, or after it; a report calls that `the late payment`.',
    ),
  retry: z
    .literal('unless-booked')
    .optional()
    .describe(
      'With `unless-booked`, a client that got an unclear response waits until the program is idle, and retries only if the books lack the effect.',
    ),
  without,
});

export const invariant = z.strictObject({
  ...request,
  run: command.optional().describe('A command, in place of `call`. What it prints is its response.'),
  sql,
  each: pointer
    .optional()
    .describe('A JSON pointer to the part of the response that is looked at. By default it is the whole response.'),
  unchangedAfter: name
    .optional()
    .describe(
      "The name of an action. The query then reads a value, such as the stock, which must be the same as at the start if that action was every customer's last one.",
    ),
  eventually: z
    .boolean()
    .optional()
    .describe(
      'It need only hold once the time at the end of a run has passed, as when it looks for holds that should have expired.',
    ),
});

export const database = z.strictObject({
  kind: z.enum(['postgres', 'mysql']).describe('`postgres` or `mysql`. For `mysql`, the harness starts MariaDB.'),
  env: variable.optional().describe('The environment variable in which the program gets the URL.'),
  setup: command
    .optional()
    .describe(
      'A command that makes the tables and the first rows. It runs once, for up to ten times `runMs`, and each process gets a copy of its result.',
    ),
  server: stringWithPattern(
    /^env:[A-Za-z_]\w*$/,
    'This names no variable',
    'Put the URL into a variable, and write "env:NAME".',
  )
    .optional()
    .describe(
      '`env:NAME` names the variable with the URL of a running server. Without this field, the harness starts a server.',
    ),
  useServerLogin: z
    .boolean()
    .optional()
    .describe(
      'With `true`, the program gets the login of `server`, and not one with rights on its copy alone. It can then harm every database of that server.',
    ),
  ignore: z.array(z.string().min(1)).optional().describe('Statements that contain one of these strings get no faults.'),
});
export type WrittenDatabase = z.infer<typeof database>;
export type DatabaseKind = WrittenDatabase['kind'];

export type WrittenStep = z.infer<typeof step>;
export type WrittenAction = z.infer<typeof action>;
export type WrittenInvariant = z.infer<typeof invariant>;
