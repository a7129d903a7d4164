/**
 * The zod schema of the whole effects file, which describes a *system*: a set of named services. The `describe` texts are copied into the reference in docs/,
 * and docs/extras/effects/applications.md and services.md explain the fields.
 */
import * as z from 'zod';
import { isObject } from '../../io/values.ts';
import { action, database, invariant, step } from './flow-schema.ts';
import { call, command, durationStringSchema, name, pointer, request, sql, stringWithPattern, text } from './parts.ts';
import { webhook } from './provider-schema.ts';
import { bookObject, effect, generalFields, listObject, server, service } from './schema.ts';

export const INSTALLED_KINDS = ['postgres', 'mysql', 'redis', 'rabbitmq', 'nats'] as const;
export type InstalledKind = (typeof INSTALLED_KINDS)[number];

export const USUAL_PORTS: Readonly<Record<InstalledKind, number>> = {
  postgres: 5432,
  mysql: 3306,
  redis: 6379,
  rabbitmq: 5672,
  nats: 4222,
};

export const MAX_REPLICAS = 8;

const MAX_PORT = 65_535;
const portNumber = z.int().min(1).max(MAX_PORT);
export const hostName = stringWithPattern(
  /^\w[\w.-]{0,252}$/,
  'This is no host name',
  'Use letters, digits, ., - or _.',
);
const aliases = z.array(hostName).optional().describe('Further host names under which the services reach it.');

const ownService = z.strictObject({
  ...server,
  run: command.optional().describe('The command that starts the service.'),
  port: server.port.describe(
    'The port at which it listens, or `env:NAME` for the variable in which it gets one. It is not needed if the command has `{port}`. A service without a port is a worker, or a script if it is your first one and the file has no requests to send.',
  ),
  ports: z
    .array(portNumber)
    .optional()
    .describe('Further ports at which the other services call it. The harness sends its own requests to `port`.'),
  aliases,
  cwd: text.optional().describe("The folder in which it runs. The default is the file's `cwd`."),
  env: server.env.describe('Its environment variables, beside those of the whole file.'),
  replicas: z.int().min(1).max(MAX_REPLICAS).optional().describe('How many instances of it run. Two are enough.'),
  // The suite for hooks kills the service to show that a reservation or a payment survives a crash.
  kills: z
    .boolean()
    .optional()
    .describe('Only for the service that hooks call: `false` says that it must not be killed.'),
  // A gateway only forwards requests to the other services, and has no state that a kill could put to the test.
  faults: z
    .boolean()
    .optional()
    .describe('`false` is for a gateway: it is never killed, and its own calls get only the fault `restart`.'),
  headers: server.headers.describe('Headers for every request that the harness sends to it.'),
  expires: z
    .strictObject({ hold: durationStringSchema })
    .optional()
    .describe(
      '`{ hold: 15m }` says that the service promises to keep a reservation for 15 minutes. Without this field, a reservation must last until its commit or its abort.',
    ),
  fresh: z
    .boolean()
    .optional()
    .describe('With `true`, every schedule starts all services anew, which finds the faults of a first request.'),
  mcp: z
    .boolean()
    .optional()
    .describe('`true` says that the first service is an MCP server: over stdio, or over HTTP if it has a port.'),
  path: pointer.optional().describe('The path of an MCP server over HTTP. The default is `/mcp`.'),
});

const installedService = database.extend({
  kind: z
    .enum(INSTALLED_KINDS)
    .describe('`postgres`, `mysql` (for which MariaDB is started), `redis`, `rabbitmq` or `nats`.'),
  env: database.shape.env.describe('An environment variable in which all services get its URL.'),
  aliases,
  port: portNumber.optional().describe('The port at which the services call it, if not the usual one.'),
  password: text.optional().describe('The password that the services give to Redis. The other kinds take any login.'),
  has: z
    .array(z.literal('restart'))
    .optional()
    .describe('With `[restart]`, a broker is also restarted while it has a message.'),
});

const at = name.optional().describe('The service that gets this request. The default is the first one with a port.');

const mock = service.extend({
  webhook: webhook.extend({ at }).optional().describe('How the provider tells your server of each change.'),
});

const list = z
  .union([call, listObject.extend({ at })])
  .optional()
  .describe(effect.shape.list.description ?? '');

const term = z.strictObject({
  ...request,
  at,
  run: command.optional().describe('A command, in place of `call`. What it prints is its response.'),
  sql,
  each: listObject.shape.each,
  where: z
    .record(pointer, z.unknown())
    .optional()
    .describe('Which items count, as in `{ "/state": "paid" }`. By default all do.'),
  value: z
    .union([pointer, z.number()])
    .describe("A JSON pointer to an item's value, or the number that each item counts for."),
  once: z
    .boolean()
    .optional()
    .describe('With `true`, the term is read only for the first customer, as a total behind a login must be.'),
});

const sum = z.array(term).min(1).optional().describe('Terms whose sum must end as it began, in place of a query.');

const ledgerQuery = z.strictObject({
  run: command.optional().describe('A command. What it prints is its result.'),
  sql: sql.describe('A statement for the database, in place of `run`. Its first row is its result.'),
});

/**
 * With `ledger`, the suite for hooks checks the money itself: it opens an account, pays from it through the user's hooks, and compares
 * the balance with what the hooks have responded.
 *
 *     ledger:
 *       open: { sql: "INSERT INTO accounts VALUES ('{account}', {funds})" }
 *       balance: { sql: "SELECT available AS free FROM accounts WHERE name = '{account}'" }
 *
 * Funds are `free`, `held` by a reservation, or `paid`. An *act* is the JSON that describes one payment to the hooks. `pastOrders` is for
 * the test case `hooks-many-orders`, which gives one account a long history.
 */
const ledger = z.strictObject({
  open: ledgerQuery.describe(
    'Makes the account `{account}` with `{funds}` in `{currency}`. If its result has a field `id`, that names the account from then on.',
  ),
  balance: ledgerQuery.describe(
    'Reads `free`, `held` and `paid` of `{account}`: at least `free`, or both of the others, and perhaps the object `parts`. A command prints them as JSON.',
  ),
  deposit: ledgerQuery
    .optional()
    .describe(
      'Adds `{amount}` to the free funds of `{account}`, as your application does. It runs while each hook is paused.',
    ),
  received: ledgerQuery
    .optional()
    .describe(
      'Reads one number: all that the payees and the house have got in `{currency}`, with fees and payouts, less refunds.',
    ),
  act: z
    .record(z.string(), z.unknown())
    .optional()
    .describe('The act that takes `{amount}` from `{account}`. The default has `amount`, `currency` and `account`.'),
  maxFunds: z.int().min(20).optional().describe('The most that an account can have. The default is 1,000,000.'),
  pastOrders: z.int().min(0).optional().describe('How many payments `hooks-many-orders` makes on one account.'),
});

export const effectsFileSchema = z.strictObject({
  ...generalFields.shape,
  version: z.literal(3).describe('The version of this format. Write 3.'),
  services: z
    .record(name, z.union([ownService, installedService, mock]))
    .describe('Your own services (`run`), the servers that the harness starts (`kind`), and mocks, by their names.'),
  oneHost: z
    .boolean()
    .optional()
    .describe(
      'With `true`, your services share one host and one `{dir}`, and find each other by placeholders. In a service without a port, `{port}` is that of the first service.',
    ),
  effects: z
    .record(name, effect.extend({ list }))
    .default({})
    .describe('The effects that the harness counts, by their names.'),
  given: z.array(step.extend({ at })).optional().describe('The steps that each customer takes first, without faults.'),
  actions: z.record(name, action.extend({ at })).optional().describe('The requests under test, by their names.'),
  books: z
    .record(name, z.union([call, bookObject.extend({ at })]))
    .optional()
    .describe("Queries for the services' own record of each effect, by the effect's name."),
  always: z
    .record(name, invariant.extend({ at, sum }))
    .optional()
    .describe('Invariants, by their names. Each is a `sum`, or a query for what must not exist.'),
  ledger: ledger.optional().describe('Only for hooks: how the test opens an account, and reads its balance.'),
  longSkips: z
    .boolean()
    .optional()
    .describe(
      'Removes the protection of your data outside the test, so your jobs may really delete it. For hooks, weeks then also pass on a store or service that runs already.',
    ),
});

export type EffectsFile = z.infer<typeof effectsFileSchema>;
export type WrittenOwnService = z.infer<typeof ownService>;
export type WrittenInstalledService = z.infer<typeof installedService>;
export type WrittenMock = z.infer<typeof mock>;
export type WrittenTerm = z.infer<typeof term>;

export const isStoreOrBroker = (written: object): written is WrittenInstalledService => 'kind' in written;
export const isOwnService = (written: object): written is WrittenOwnService =>
  !isStoreOrBroker(written) && ('run' in written || 'url' in written);

/** A mistake is reported against the one sort of service that was meant, so this schema has the right one under each name. */
export function schemaFor(file: unknown): z.ZodType<EffectsFile> {
  const services = isObject(file) && isObject(file.services) ? Object.entries(file.services) : [];
  const hasValidNames = services.every(([each]) => name.safeParse(each).success);
  if (services.length === 0 || !hasValidNames) return effectsFileSchema;
  const sortOf = (written: object) => {
    if (isStoreOrBroker(written)) return installedService;
    return isOwnService(written) || hasFieldsOfOwnService(written) ? ownService : mock;
  };
  const shape = Object.fromEntries(services.map(([each, written]) => [each, sortOf(isObject(written) ? written : {})]));
  return effectsFileSchema.extend({ services: z.strictObject(shape) });
}

/** Whether the service has a field that only the user's own services have. `finality learn` may write such a service without `run`. */
export const hasFieldsOfOwnService = (written: object): boolean =>
  ['cwd', 'ports', 'aliases', 'replicas', 'faults', 'ready'].some((field) => field in written) ||
  ('env' in written && isObject(written.env));

/** The ports and aliases of services may refer to variables, which `reader/addresses.ts` fills in before a file is validated. */
export const effectsJsonSchema = (): object =>
  z.toJSONSchema(effectsFileSchema, {
    io: 'input',
    override({ zodSchema, jsonSchema, path }) {
      const isAddress = zodSchema === hostName || (jsonSchema.maximum === MAX_PORT && path.includes('services'));
      if (!isAddress) return;
      const { description: _, ...written } = jsonSchema;
      for (const keyword of Object.keys(written)) delete jsonSchema[keyword];
      jsonSchema.anyOf = [written, { type: 'string', pattern: String.raw`\{env\.\w+\}` }];
    },
  });
