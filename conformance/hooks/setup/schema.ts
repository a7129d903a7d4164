/**
 * The schema of the options with which a test describes its hooks. It refuses a value of the wrong form, and turns the others into the
 * fields of a `Description`. docs/reference/hooks-suite.md has tables that are generated from its `describe` texts.
 *
 * | The option                                   | gives                                                                       |
 * | -------------------------------------------- | --------------------------------------------------------------------------- |
 * | `database: { kind: 'redis' }`                | a list of one store, which has no name and the variable DATABASE_URL        |
 * | `provider: { run: './pay', kill: true }`     | the error: `provider` has no field "kill". The nearest known name is "kills" |
 * | `replicas: 0`                                | the error: `replicas` is no whole number from 1 to 8. Two are enough        |
 *
 * `../../harness/hooks-options.ts` has the public types of these options, and `conflicts.ts` refuses options that cannot work together.
 */
import * as z from 'zod';
import { isObject, type Parsed, parsed, refused } from '../../../model/input.ts';
import { intendedNameIfTypo, nearestNameAdvice } from '../../../model/nearest-name.ts';
import { MAX_REPLICAS } from '../../harness/effects-file/system-schema.ts';
import {
  type HooksOptions,
  type Ledger,
  type StartedDatabase,
  storesIn,
  UNNAMED,
} from '../../harness/hooks-options.ts';
import { LEAST_FUNDS } from '../money/scale.ts';
import { HOW_TO_GIVE_SERVICE } from '../provider/vendor-service.ts';
import { HOW_TO_GIVE_STORE } from '../stores/sources.ts';
import type { StoreDescription } from '../stores/store.ts';
import { type Description, variablesOfStore } from './description.ts';

/** Zod has one message for each error, so a line break separates its two parts. `reason` continues the name of the field. */
const mistake = (reason: string, remedy: string): string => `${reason}\n${remedy}`;
const unknownField = (name: string, known: readonly string[]): string =>
  mistake(`has no field "${name}"`, nearestNameAdvice(name, known));

const isFunction = (value: unknown): boolean => typeof value === 'function';
const aFunction = <Type>(remedy: string) => z.custom<Type>(isFunction, mistake('is no function', remedy));
const aSwitch = z.boolean(mistake('is no boolean', 'write true or false')).optional();
const atLeast = (least: number) =>
  z
    .int(mistake(`is no whole number of at least ${least}`, 'correct it, or leave it out'))
    .min(least)
    .optional();
const replicas = z
  .int(mistake(`is no whole number from 1 to ${MAX_REPLICAS}`, 'two are enough'))
  .min(1)
  .max(MAX_REPLICAS)
  .optional();

/** An object with no other fields than these. */
const objectOf = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys' ? unknownField(issue.keys[0] ?? '', Object.keys(shape)) : null,
  });

const LEDGER_FORM = 'give the functions open and balance, and act, deposit or received if you need them';
const ledgerFunction = aFunction(LEDGER_FORM);

// biome-ignore format: each row is a field with its line in the manual
export const ledgerSchema = z.object({
  open: ledgerFunction.describe('`open({ account, currency, funds })` makes an unused account from which exactly `funds` can be reserved. `funds` is never 0. If it returns a string, a number or a bigint, that value is `account` from then on.'),
  balance: ledgerFunction.describe("`balance({ account, currency })` returns what can still be reserved (`free`), the sum of the open reservations (`held`), and the sum of the payments (`paid`): at least `free`, or both of the others. `paid` may or may not fall after a refund. It may add `parts`, such as `{ cash, bonus }`. Count in the unit of `funds`, a minor unit such as the cent. A driver's string, bigint, decimal or null will do."),
  deposit: ledgerFunction.optional().describe('The optional `deposit({ account, amount, currency })` adds `amount` to `free`, by the code with which your application does that. The suite races such a top-up with the hooks.'),
  received: ledgerFunction.optional().describe('The optional `received({ currency })` returns all that the payees and the house have got, with fees and payouts, less refunds. It is one sum for the whole store.'),
  act: ledgerFunction.optional().describe('The optional `act({ account, amount, currency })` returns the act that takes `amount` from the account. The default is `{ amount, currency, account }`.'),
  maxFunds: atLeast(LEAST_FUNDS).describe(`The most that an account can have: at least ${LEAST_FUNDS}, and 1,000,000 by default. The suite scales its orders to fit.`),
  pastOrders: atLeast(0).describe('How many payments `hooks-many-orders` makes on one account. The default is 110, and 0 with `yesSandbox` or for hooks that are already running. The suite does not see where a command or a `provider` connects, so set `yesSandbox` if one of those calls a sandbox.'),
} satisfies Record<keyof Ledger, z.ZodType>, mistake('is no object', LEDGER_FORM));

/** A ledger may have fields of its own. So only a function whose name resembles a missing one is a mistake, as `acts` in place of `act`. */
function refuseMisspeltFunction(ledger: unknown, context: z.RefinementCtx): unknown {
  if (!isObject(ledger)) return ledger;
  const missing = ['open', 'balance', 'deposit', 'received', 'act'].filter((name) => ledger[name] === undefined);
  const misspelt = Object.keys(ledger).find((name) => intendedNameIfTypo(name, missing) && isFunction(ledger[name]));
  if (misspelt !== undefined) context.addIssue(unknownField(misspelt, missing));
  return ledger;
}

// biome-ignore format: each row is a field with its line in the manual
export const serviceSchema = objectOf({
  run: z.string(mistake('is no command', HOW_TO_GIVE_SERVICE)).regex(/\S/).describe('The command, which `/bin/sh` runs in the working directory of the test. It must listen on 127.0.0.1 at the port in `PORT`. It gets [the variables of `database`](#your-store), and inherits all other variables, so its jobs also run early on any store that those name.'),
  kills: aSwitch.describe('The suite kills all processes of the service with SIGKILL, at its writes and between two calls, and starts the service again. It also stops the service once with SIGTERM. `false` switches that off. A service that survives no restart gets a warning, or fails with `kills: true`.'),
  replicas: replicas.describe('How many times the command runs, each time with its own `PORT`. [The default](#replicas) is that of the hooks.'),
});

const isSetup = (value: unknown): boolean => typeof value === 'string' || isFunction(value);

// biome-ignore format: each row is a field with its line in the manual
export const storeSchema = objectOf({
  kind: z.enum(['postgres', 'mysql', 'redis'], mistake("is none of 'postgres', 'mysql' and 'redis'", HOW_TO_GIVE_STORE)).describe("`'postgres'`, `'mysql'` or `'redis'`. The suite starts that server once in each test process."),
  setup: z.custom<StartedDatabase['setup']>(isSetup, mistake('is neither a function nor a command', 'give what makes your tables')).optional().describe('Optional. It makes your tables: a function that gets `{ databaseUrl }`, or a command that gets `DATABASE_URL`.'),
});

const urlOr = <Started extends z.ZodType>(started: Started, forms: string) =>
  z.union([z.string().transform((url) => ({ url })), started], mistake('is neither a URL nor an object', forms));

/** The name of a store becomes a variable, which must be valid, and must not be that of another store. A single store without a name has the name `UNNAMED`. */
function describeStores(
  byName: Readonly<Record<string, { url: string } | z.output<typeof storeSchema>>>,
  context: z.RefinementCtx,
): readonly StoreDescription[] {
  const refuse = (reason: string) => context.addIssue(mistake(reason, "choose names such as 'books' and 'cache'"));
  const stores = Object.entries(byName).map(([name, store], index) => {
    const title = titleOf(['database', name]);
    return { ...store, name, title, variables: variablesOfStore(name, index === 0) };
  });
  for (const [index, { name, variables }] of stores.entries()) {
    const isValid = /^[a-z]\w*$/i.test(name) || (name === UNNAMED && stores.length === 1);
    if (!isValid) refuse(`has the store "${name}", which needs a name of letters, digits and _`);
    const earlier = stores.slice(0, index).flatMap((store) => store.variables);
    for (const taken of variables.filter((each) => earlier.includes(each)))
      refuse(`has two stores with the variable ${taken}`);
  }
  return stores;
}

const storesByName = (database: HooksOptions['database']): object => Object.fromEntries(storesIn({ database }));
const stores = z.preprocess(storesByName, z.record(z.string(), urlOr(storeSchema, HOW_TO_GIVE_STORE)));
const service = urlOr(serviceSchema, HOW_TO_GIVE_SERVICE).transform((each) => ({ ...each, title: '`provider`' }));

const optionsSchema = z.object({
  ledger: z.preprocess(refuseMisspeltFunction, ledgerSchema).optional(),
  provider: service.optional(),
  database: stores.transform(describeStores).optional(),
  replicas,
  longSkips: aSwitch,
  always: aFunction<HooksOptions['always']>('give one that throws if the books are wrong').optional(),
} satisfies Record<keyof HooksOptions, z.ZodType>);

const titleOf = (path: readonly PropertyKey[]): string => `\`${path.filter((part) => part !== UNNAMED).join('.')}\``;

/** Returns the issue that says best what is wrong. An unknown field comes first, since it may be the missing one, misspelt. */
function refusalOf(issues: readonly z.core.$ZodIssue[], within: readonly PropertyKey[] = []): Parsed<never> {
  const issue = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0];
  const path = [...within, ...(issue?.path ?? [])];
  /** The only unions are those of `urlOr`. If the value is an object, its mistakes as an object count. */
  const [, asObject = []] = issue?.code === 'invalid_union' ? issue.errors : [];
  const isAnObject = asObject.some((each) => each.path.length > 0 || each.code === 'unrecognized_keys');
  if (isAnObject) return refusalOf(asObject, path);
  const [reason, remedy = ''] = issue?.message.split('\n') ?? [];
  return refused('', `${titleOf(path)} ${reason}`, remedy);
}

/** Returns the fields of the description that the options give. The ledger stays the user's own object, since its functions may use `this`. */
export function describedByOptions(options: HooksOptions): Parsed<Omit<Description, 'hooks'>> {
  const result = optionsSchema.safeParse(options);
  return result.success ? parsed({ ...result.data, ledger: options.ledger }) : refusalOf(result.error.issues);
}
