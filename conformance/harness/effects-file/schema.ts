/**
 * The zod schemas of the parts of an effects file: routes, lists, effects, providers and the general fields. `system-schema.ts` puts them together, and
 * `reader/` checks what a schema cannot. The `describe` texts are copied into the reference in docs/.
 */
import * as z from 'zod';
import { allow } from './allow-schema.ts';
import { KEY_FORMS, MEANINGS } from './answer-schema.ts';
import {
  call,
  command,
  durationStringSchema,
  environment,
  headers,
  jsonObjectSchema,
  key,
  name,
  pointer,
  request,
  sql,
  stateValuesSchema,
  stringWithPattern,
  text,
  url,
  variable,
  without,
} from './parts.ts';
import {
  PRESET_NAMES,
  PROVIDER_EFFECT,
  PROVIDER_LIST,
  PROVIDER_ROUTE,
  PROVIDER_SERVICE,
  signing,
} from './provider-schema.ts';

export const FORMAT = 'composite-finality/effects';

export type PresetName = (typeof PRESET_NAMES)[number];

/**
 * `finality test sink hooks:FILE` can use the routes of an existing API as the hooks that reserve, pay and release. Each payment is then
 * described by an *act*, a JSON object such as `{ amount: 900 }`. A route is written with sample values (*literals*), and `bind` says
 * which of them the act replaces:
 *
 *     do: { call: POST /payments, body: { cents: 100, mode: card }, bind: { /body/cents: act.amount, /body/mode: constant } }
 */
const bind = z
  .record(
    z.string(),
    stringWithPattern(/^(constant|act(\.[^.]+)+)$/, 'This is no source', 'Write "act.FIELD" or "constant".'),
  )
  .optional()
  .describe(
    'When the routes are hooks, this says where each literal comes from, by its JSON pointer in the request, such as `/body/amount`.',
  );

const routeObject = z.strictObject({
  ...request,
  bind,
  ...MEANINGS,
  id: pointer.optional().describe('A JSON pointer to the id in the response. The default is `/id`.'),
  when: jsonObjectSchema
    .optional()
    .describe('Fields that a request must have. They tell apart two effects that share a route.'),
  status: z
    .int()
    .min(200)
    .max(299)
    .optional()
    .describe("The status of the mock's response to a success. The default is 200."),
  unchecked: z
    .boolean()
    .optional()
    .describe('`true` says that this undo takes effect every time, even with nothing to undo, like a plain credit.'),
  event: z
    .boolean()
    .optional()
    .describe('`true` says that the request is a webhook, so a 2xx means only that it has arrived.'),
  ...PROVIDER_ROUTE,
});
const route = z.union([call, routeObject]).optional();

export const listObject = z.strictObject({
  ...request,
  bind,
  absent: z
    .literal(404)
    .optional()
    .describe(
      'When the routes are hooks, `404` says that the API itself gives that status for an order that it does not know.',
    ),
  run: command
    .optional()
    .describe(
      'A command that prints JSON or text, in place of `call`. No output means that there are no effects, and so does a 404.',
    ),
  sql,
  each: pointer.optional().describe('A JSON pointer to the items in the response. The default is the whole response.'),
  where: z
    .record(pointer, z.unknown())
    .optional()
    .describe('Which items belong to the order, as in `{ "/name": "{order}" }`. `{}` counts all of them.'),
  count: z
    .string()
    .min(1)
    .optional()
    .describe('For a response in plain text, a string that appears in it once for each effect.'),
  state: pointer.optional().describe("A JSON pointer to an item's state. Without it, every item counts as applied."),
  held: stateValuesSchema.optional().describe('Your words for the state of a hold.'),
  stands: stateValuesSchema.optional().describe('Your words for the state of an applied effect.'),
  gone: stateValuesSchema
    .optional()
    .describe('Your words for the state of a reverted effect. Any word that is not listed counts as reverted too.'),
  ...PROVIDER_LIST,
});

export const bookObject = listObject.omit({ bind: true, absent: true }).extend({
  amount: pointer
    .optional()
    .describe(
      "In `books`, a JSON pointer to an item's amount, in the provider's unit. It must be what was taken, or what is left after refunds.",
    ),
  atLeastOnce: z
    .boolean()
    .optional()
    .describe(
      'In `books`, `true` says that the record may have duplicates, as the messages of an outbox may. It must not be missing.',
    ),
});

export const effect = z.strictObject({
  at: name
    .optional()
    .describe('The provider at which the effect happens. Without it, the effect happens in the program under test.'),
  same: z
    .string()
    .min(1)
    .optional()
    .describe(
      'The field of a request that names the order, such as `metadata.order`, if a run has several orders. Its values must be the same in every run, or contain `{order}`.',
    ),
  do: route.describe('The route that makes the effect.'),
  undo: route.describe('The route that reverses the effect.'),
  prepare: route.describe('In place of `do`, the route that makes a hold.'),
  commit: route.describe('The route that captures the hold.'),
  abort: route.describe('The route that releases the hold.'),
  read: route.describe('The route that reads one effect by its id.'),
  list: z
    .union([call, listObject])
    .optional()
    .describe(
      'How to find the effects of an order. For an effect in your own database, this is the only field, with a `run` or `sql`.',
    ),
  answer: jsonObjectSchema.optional().describe("Fields that are added to each of the mock's JSON responses."),
  ...PROVIDER_EFFECT,
  unique: z
    .boolean()
    .optional()
    .describe('With `true`, a second request with the same value of `same` gets 409, and the first effect.'),
  optional: z
    .boolean()
    .optional()
    .describe(
      'With `true`, the effect may be missing after `done`, or remain after `failed`. It still must not happen twice.',
    ),
  atLeastOnce: z
    .boolean()
    .optional()
    .describe('With `true`, the effect may happen more than once, but it must not be missing.'),
  idempotent: z
    .boolean()
    .optional()
    .describe('`false` says that clients never retry these requests. A second effect is then only a warning.'),
  through: z
    .array(name)
    .optional()
    .describe("The effects at the program's providers by which this effect is carried out."),
  without,
});

export const service = z.strictObject({
  env: variable.optional().describe("The environment variable in which the program gets the provider's base URL."),
  host: stringWithPattern(
    /^[A-Za-z\d]([A-Za-z\d.-]*[A-Za-z\d])?$/,
    'This is no host name',
    'Write the name alone: "pay.test".',
  )
    .optional()
    .describe('The host name under which the program calls the provider.'),
  key: key
    .optional()
    .describe(
      'Where requests carry the idempotency key by which the provider deduplicates: `header:NAME`, `body:FIELD` or `argument:NAME`. Without it, every request takes effect.',
    ),
  preset: z
    .literal(PRESET_NAMES)
    .optional()
    .describe('The name of a provider whose API the mock knows: `stripe`, `paypal`, `adyen` or `a2a`.'),
  mcp: z
    .boolean()
    .optional()
    .describe('`true` says that the provider is an MCP server. That is implied if one of its routes is a tool.'),
  command: variable
    .optional()
    .describe('The environment variable in which the program gets an executable that serves these tools over stdio.'),
  upstream: url.optional().describe('The URL of a sandbox that responds in place of the mock.'),
  routes: jsonObjectSchema
    .optional()
    .describe(
      'Fixed responses for routes without an effect, as in `{ "GET /prices": { "seat": 900 }, "tool search": [] }`.',
    ),
  ...PROVIDER_SERVICE,
});

export const server = {
  run: command.optional().describe('The command that starts the server.'),
  port: z
    .union([
      stringWithPattern(/^env:[A-Za-z_]\w*$/, 'This is no port', 'Write "env:PORT", or a number without quotes.'),
      z.int().min(1).max(65_535),
    ])
    .optional()
    .describe(
      '`env:NAME` for the variable in which the server gets its port, or a number. It is not needed if the command has `{port}`.',
    ),
  url: url
    .optional()
    .describe(
      'The URL of a server that is already running, in place of `run`. It needs `--yes-sandbox`, and is never killed.',
    ),
  ready: call.optional().describe('A request whose success tells that the server is up.'),
  sign: signing
    .optional()
    .describe(
      'How the harness signs the JSON bodies of its requests, for a handler of webhooks. It has the same fields for signatures as a webhook.',
    ),
  headers: headers.optional().describe('Headers for every request.'),
  env: environment.optional().describe('Environment variables for the server.'),
};

/** Exit codes, and strings to look for on stdout. */
const exitMatchers = z.array(z.union([z.int().min(0).max(255), z.string().min(1)])).optional();

/** The fields at the top of a file that name no service. */
export const generalFields = z.strictObject({
  $schema: z.string().optional().describe('The address of this schema, for an editor. The harness ignores it.'),
  format: z.literal(FORMAT).describe('It is always `composite-finality/effects`.'),
  guessed: z.array(z.string()).optional().describe('What `finality learn` guessed. Check each line, then delete it.'),
  client: command
    .optional()
    .describe('A script or a test that sends its requests to BASE_URL, in place of `given` and `actions`.'),
  setup: command
    .optional()
    .describe('A command that runs before each schedule, or before each process if the server is reused.'),
  recover: command
    .optional()
    .describe('Your repair job. It runs beside the server and without faults, before each verdict.'),
  clock: durationStringSchema
    .optional()
    .describe(
      'How much time passes for the program, which should be more than its longest timeout. The default is "2d".',
    ),
  cwd: text
    .optional()
    .describe(
      "The folder in which commands run. The default is the file's folder. Use `{dir}` if the program writes there.",
    ),
  env: environment.optional().describe('Environment variables for the program.'),
  passEnv: z
    .array(variable)
    .optional()
    .describe('A list of the environment variables that the program inherits, such as `[HOME]`.'),
  allow,
  // What a script claims when it exits:
  // - `done`: the job has succeeded.
  // - `failed`: the job has failed, and has left no effect.
  // - `ended`: the job is over, and the script does not say how it went.
  // - `escalated`: the job was handed to a person.
  // - `unknown`: the script cannot tell, and is to be run again.
  outcome: z
    .strictObject({
      done: exitMatchers,
      failed: exitMatchers,
      ended: exitMatchers,
      escalated: exitMatchers,
      unknown: exitMatchers,
    })
    .optional()
    .describe('Which exit codes, or strings on stdout, claim `done`, `failed`, `ended`, `escalated` and `unknown`.'),
  key: key.optional().describe('Where the harness puts the idempotency key of its own requests.'),
  keyForm: z
    .enum(KEY_FORMS)
    .optional()
    .describe(
      'The form of that key: `plain` (the default, as in `order-1a-do`), `uuid`, or `quoted` for a UUID in quotes.',
    ),
  answers: z
    .strictObject(MEANINGS)
    .optional()
    .describe('Matchers for `done`, `failed`, `pending` and `unknown` that apply to every request of the harness.'),
  allOrNone: z
    .array(name)
    .min(2)
    .optional()
    .describe('Effects or books that must all be applied for an order, or none of them.'),
  without,
  failOnWarnings: z
    .boolean()
    .optional()
    .describe('`false` lets a run pass in spite of its warnings. The CI gate does not count such a run.'),
  acceptWarnings: z
    .array(text)
    .optional()
    .describe('The ids of the warnings that you mean. They are still shown, and do not fail the run.'),
  limits: z
    .strictObject({
      runMs: z
        .int()
        .min(100)
        .max(3_600_000)
        .optional()
        .describe('How long one start or request may take, counted from the last fault. The default is 30000.'),
      restarts: z
        .int()
        .min(1)
        .max(20)
        .optional()
        .describe(
          'How often a command without an outcome is run again, and a crashed worker is restarted. The default is 3.',
        ),
      calls: z
        .int()
        .min(1)
        .max(100_000)
        .optional()
        .describe('How many calls the program may make. The default is 500.'),
      // In an outage every attempt of a call fails. Under `down` it gets 503, and under `deaf` it takes effect and gets no response.
      outageTries: z
        .int()
        .min(1)
        .max(1_000)
        .optional()
        .describe('After how many attempts the faults `down` and `deaf` end. The default is 25.'),
      outageMs: z
        .int()
        .min(1)
        .max(3_600_000)
        .optional()
        .describe('After how long those two faults end. The default is 10000.'),
      slowMs: z
        .int()
        .min(1)
        .max(3_600_000)
        .optional()
        .describe('The delay of the fault `reply-slow`. The default is 2000.'),
      // Under `late`, the connection breaks, and the request still reaches the provider afterwards.
      lateMs: z
        .int()
        .min(0)
        .max(3_600_000)
        .optional()
        .describe("The delay of the fault `late`. By default the request arrives after the program's last exit."),
      // Under `time-passes`, a message is delayed while the clock advances, so that leases and timeouts run out.
      holdMs: z
        .int()
        .min(1_000)
        .optional()
        .describe(
          'The longest time for which `time-passes` holds a message. The default is 6 minutes. If the file has the field `clock`, it is 23 hours, or the whole of `clock` if a service sets `expires.key`.',
        ),
      rivalMs: z
        .int()
        .min(1)
        .max(3_600_000)
        .optional()
        .describe(
          'How much longer than alone a concurrent request may take, before the paused one goes on. The default is 1000.',
        ),
      repairMs: z
        .int()
        .min(0)
        .max(3_600_000)
        .optional()
        .describe(
          'How long the program gets to mend an invariant that is false. The default is 30000 on the virtual clock. In real time it is 10000, and a run also waits so long at its end for late work such as a retry.',
        ),
      settleMs: z
        .int()
        .min(0)
        .max(3_600_000)
        .optional()
        .describe(
          'How long the program must do nothing new, before the client goes on after a job or a webhook. The default is 500.',
        ),
    })
    .optional()
    .describe('Timeouts, in milliseconds, and other limits.'),
});

export type WrittenEffect = z.infer<typeof effect>;
export type WrittenService = z.infer<typeof service>;
export type WrittenRoute = z.infer<typeof routeObject>;
export type WrittenList = z.infer<typeof listObject> & z.infer<typeof bookObject>;
