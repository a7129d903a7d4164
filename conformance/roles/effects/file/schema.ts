/** The effects file as it is written. docs/effects.md explains it; `spec.ts` checks what a schema cannot. */
import * as z from 'zod';
import { KEY_FORMS, MEANINGS } from './answer-schema.ts';
import { FLOW_MEMBERS } from './flow-schema.ts';
import {
  call,
  command,
  environment,
  headers,
  key,
  length,
  matching,
  members,
  name,
  pointer,
  request,
  sql,
  text,
  url,
  variable,
  without,
  words,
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

/** The members that name the program under test. A file has one of them. */
export const SUBJECT_KINDS = ['run', 'serve', 'mcp'] as const;
export type SubjectKind = (typeof SUBJECT_KINDS)[number];

export type PresetName = (typeof PRESET_NAMES)[number];

const bind = z
  .record(z.string(), matching(/^(constant|act(\.[^.]+)+)$/, 'This is no source', 'Write "act.FIELD" or "constant".'))
  .optional()
  .describe('As hooks: where literals come from, by their JSON pointer in the request, such as "/body/amount".');

const routeObject = z.strictObject({
  ...request,
  bind,
  ...MEANINGS,
  id: pointer.optional().describe('Where the answer has the id; "/id" by default.'),
  when: members.optional().describe('Fields that a request must have, if several effects share the route.'),
  status: z.int().min(200).max(299).optional().describe("Of the mock's answer; 200 by default."),
  unchecked: z.boolean().optional().describe('Of an undo: it takes effect each time, also with nothing to undo.'),
  event: z.boolean().optional().describe('It is a webhook, so a 2xx says only that it has arrived.'),
  ...PROVIDER_ROUTE,
});
const route = z.union([call, routeObject]).optional();

const listObject = z.strictObject({
  ...request,
  bind,
  absent: z.literal(404).optional().describe('As hooks: the API itself answers so for an order that it does not know.'),
  run: command.optional().describe('A command that prints JSON or text, in place of `call`.'),
  sql,
  each: pointer.optional().describe('Where the answer has the items.'),
  where: z.record(pointer, z.unknown()).optional().describe('What the items of one order have.'),
  count: z.string().min(1).optional().describe('A text that the answer has once for each effect, in place of items.'),
  state: pointer.optional().describe('Where an item has its state. Without it every item stands.'),
  held: words.optional(),
  stands: words.optional(),
  gone: words.optional(),
  ...PROVIDER_LIST,
});

const bookObject = listObject.omit({ bind: true, absent: true }).extend({
  amount: pointer.optional().describe('Where an item has its amount, in the unit of the provider.'),
});

const effect = z.strictObject({
  at: name.optional().describe('The service that carries it out. Absent: the program under test does.'),
  same: z.string().min(1).optional().describe('The field that makes two requests one effect, such as metadata.order.'),
  do: route,
  undo: route,
  prepare: route,
  commit: route,
  abort: route,
  read: route,
  list: z.union([call, listObject]).optional(),
  answer: members.optional().describe("Further members of the mock's answers."),
  ...PROVIDER_EFFECT,
  unique: z.boolean().optional().describe('The service answers 409 to a second effect with the same `same`.'),
  optional: z.boolean().optional().describe('It may be missing after done, and may stand after failed.'),
  atLeastOnce: z.boolean().optional().describe('It may happen more than once, but must not be missing.'),
  idempotent: z.boolean().optional().describe('Whether a client may repeat its requests.'),
  through: z.array(name).optional().describe("The effects at the program's providers that carry it out."),
  without,
});

const service = z.strictObject({
  env: variable.optional().describe('The variable that gets its base URL.'),
  host: matching(/^[A-Za-z\d]([A-Za-z\d.-]*[A-Za-z\d])?$/, 'This is no host name', 'Write the name alone: "pay.test".')
    .optional()
    .describe('The name under which the program calls it.'),
  key: key.optional().describe('Where a request has the key by which the service deduplicates.'),
  preset: z.literal(PRESET_NAMES).optional(),
  mcp: z.boolean().optional().describe('It is an MCP server. Implied if one of its routes is a tool.'),
  command: variable.optional().describe('The variable that gets a command which serves its tools over stdio.'),
  upstream: url.optional().describe('A sandbox that answers in place of the mock.'),
  routes: members.optional().describe('Routes without an effect ("GET /prices", "tool search"), with their answers.'),
  ...PROVIDER_SERVICE,
});

const server = {
  run: command.optional(),
  port: z
    .union([
      matching(/^env:[A-Za-z_]\w*$/, 'This is no port', 'Write "env:PORT", or a number without quotes.'),
      z.int().min(1).max(65_535),
    ])
    .optional(),
  url: url.optional().describe('A server that is running already, in place of `run`.'),
  ready: call.optional(),
  sign: signing.optional().describe('How the JSON bodies of requests are signed, for a handler of webhooks.'),
  headers: headers.optional(),
  env: environment.optional(),
};

const signs = z.array(z.union([z.int().min(0).max(255), z.string().min(1)])).optional();

export const effectsFileSchema = z.strictObject({
  $schema: z.string().optional(),
  format: z.literal(FORMAT),
  version: z.literal([1, 2]),
  guessed: z.array(z.string()).optional().describe('What `finality learn` guessed. Check each line, then delete it.'),
  run: command.optional().describe('A program that calls services, does one job and exits.'),
  serve: z
    .strictObject({ ...server, fresh: z.boolean().optional().describe('Every schedule starts it anew.') })
    .optional()
    .describe('An HTTP service.'),
  mcp: z
    .strictObject({ ...server, path: pointer.optional() })
    .optional()
    .describe('An MCP server: over stdio, or over HTTP if it has a port or a URL.'),
  worker: command.optional().describe("A queue's consumer. It runs beside the program, and is restarted when it ends."),
  workers: z
    .int()
    .min(1)
    .optional()
    .describe('How many instances of the worker may run at once. Above 1, a second one races with the first.'),
  setup: command.optional().describe('Runs before each schedule.'),
  recover: command.optional().describe('Runs after each schedule, without faults, before the verdict.'),
  clock: length
    .optional()
    .describe('How much time passes for the program, such as "2d": more than its longest timeout.'),
  cwd: text.optional(),
  env: environment.optional(),
  passEnv: z.array(variable).optional().describe('Variables that the program inherits.'),
  allow: z
    .array(
      z.union([
        z.int().min(1).max(65_535),
        matching(/^\//, 'This is no path of a socket', 'Write a whole path, or a port without quotes.'),
      ]),
    )
    .optional()
    .describe('Loopback ports and Unix sockets that a contained program may reach.'),
  outcome: z
    .strictObject({ done: signs, failed: signs, ended: signs, escalated: signs, unknown: signs })
    .optional()
    .describe('What exit codes, or texts on stdout, claim.'),
  key: key.optional().describe('Where the harness puts the idempotency key of its own requests.'),
  keyForm: z.enum(KEY_FORMS).optional().describe('The form of that key; "plain" by default.'),
  answers: z.strictObject(MEANINGS).optional().describe('What answers mean, for every request of the harness.'),
  services: z.record(name, service).optional(),
  effects: z.record(name, effect).default({}),
  ...FLOW_MEMBERS,
  books: z
    .record(name, z.union([call, bookObject]))
    .optional()
    .describe("The program's own record of each effect."),
  allOrNone: z.array(name).min(2).optional(),
  without,
  limits: z
    .strictObject({
      runMs: z.int().min(100).max(3_600_000).optional(),
      restarts: z.int().min(1).max(20).optional(),
      calls: z.int().min(1).max(100_000).optional(),
      outageTries: z.int().min(1).max(1_000).optional(),
      outageMs: z.int().min(1).max(3_600_000).optional(),
      slowMs: z.int().min(1).max(3_600_000).optional(),
      lateMs: z.int().min(0).max(3_600_000).optional(),
      holdMs: z.int().min(1_000).optional(),
      rivalMs: z.int().min(1).max(3_600_000).optional(),
      repairMs: z.int().min(0).max(3_600_000).optional(),
      settleMs: z.int().min(0).max(3_600_000).optional(),
    })
    .optional(),
});

export type EffectsFile = z.infer<typeof effectsFileSchema>;
export type WrittenEffect = z.infer<typeof effect>;
export type WrittenService = z.infer<typeof service>;
export type WrittenRoute = z.infer<typeof routeObject>;
export type WrittenList = z.infer<typeof listObject> & z.infer<typeof bookObject>;

export const effectsJsonSchema = (): object => z.toJSONSchema(effectsFileSchema, { io: 'input' });
