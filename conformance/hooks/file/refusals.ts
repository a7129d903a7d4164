/**
 * An effects file can describe far more than hooks, since `finality test effects` reads the same format. For example, a file may name a
 * broker, which the suite for hooks would never start. Such a file is refused before anything starts, by the first rule that it breaks.
 *
 * Hooks are one program with one effect. They may use stores, and may call either mocks or one service of the vendor. A field that is
 * merely of no use is no error (`fields.ts`).
 */
import { type Parsed, pointerOf, refused } from '../../../model/input.ts';
import { isBroker, isDatabase, type Spec } from '../../harness/effects-file/spec.ts';
import { placeholdersIn } from '../../io/values.ts';

/** `pointer` is the JSON pointer of the field that breaks the rule. */
type Rule = readonly [isBroken: boolean, pointer: string, reason: string, remedy: string];

export function refusalOfFile(spec: Spec, hasNoProgram: boolean): Parsed<never> | undefined {
  const rules = [
    ...unusedFields('', spec, ['client', 'recover', 'outcome', 'allOrNone', 'answers', 'keyForm', 'clock']),
    ...rulesOfStores(spec, hasNoProgram),
    ...rulesOfPrograms(spec),
    ...rulesOfProviders(spec),
    ...rulesOfLedger(spec),
    ...rulesOfInvariants(spec),
    ...rulesOfEffects(spec),
  ];
  const broken = rules.find(([isBroken]) => isBroken);
  if (broken === undefined) return undefined;
  const [, pointer, reason, remedy] = broken;
  return refused(pointer, reason, remedy);
}

/** Only `finality test effects` has a use for these fields, and a test that ignored one would be another test than the user means. */
const unusedFields = (place: string, written: object, fields: readonly string[]): readonly Rule[] =>
  fields.map((field) => [field in written, `${place}/${field}`, `Hooks have no use for "${field}".`, 'Remove it.']);

function rulesOfStores({ installed }: Spec, hasNoProgram: boolean): readonly Rule[] {
  return installed.flatMap((store): readonly Rule[] => {
    const place = pointerOf(store.place);
    const setsUpVendorsServer = store.server !== undefined && store.setup !== undefined;
    // biome-ignore format: each row is a rule
    return [
      [isBroker(store), place, 'The suite for hooks starts no broker.', 'Remove it, or use `finality test effects`.'],
      [setsUpVendorsServer, `${place}/setup`, 'For hooks the harness creates nothing on your server.', 'Run it yourself, or remove "server".'],
      [hasNoProgram && isDatabase(store), place, 'The file names no program that could use it.', 'Add one with "run", or remove it.'],
    ];
  });
}

/** The first of the vendor's own services is the hooks. A second one is the HTTP service that the hooks call. Such a service has the kind `server`. */
function rulesOfPrograms({ ownServices, written }: Spec): readonly Rule[] {
  const [, service, third] = ownServices;
  const surplus = third ?? (service?.kind === 'server' ? undefined : service);
  // biome-ignore format: each row is a rule
  return [
    ...ownServices.flatMap(({ name }) => unusedFields(`/services/${name}`, written.services[name] ?? {}, ['faults', 'mcp'])),
    [surplus !== undefined, `/services/${surplus?.name}`, 'Hooks are one program, which may call one HTTP service of yours.', 'Name the hooks first, and give their service a "port". For more, use `finality test effects`.'],
  ];
}

/** `services` has the mocks, and also the vendor's service if that runs already at an `upstream`. */
function rulesOfProviders({ services, ownServices }: Spec): readonly Rule[] {
  const hasVendorsService = ownServices.length > 1 || services.some(({ upstream }) => upstream !== undefined);
  const servicesBesideHooks = services.length + ownServices.length - 1;
  return services.flatMap((service): readonly Rule[] => {
    const place = `/services/${service.name}`;
    const isNotAtUrl = ['host', 'command', 'sandbox'].some((field) => field in service) || service.mcp === true;
    const [effect] = service.effects;
    // biome-ignore format: each row is a rule
    return [
      [isNotAtUrl, place, 'Hooks reach a provider only by its URL, over HTTP.', 'Lead them there by "env".'],
      [hasVendorsService && servicesBesideHooks > 1, place, 'Hooks call either mocks, or one service of yours.', 'Keep one of them, or use `finality test effects`.'],
      [hasVendorsService && effect !== undefined, `/effects/${effect?.name}`, 'For hooks, no route of an "upstream" is described.', 'Remove it, and let a "ledger" show the money.'],
    ];
  });
}

const hasExactlyOne = (run: string | undefined, sql: string | undefined): boolean => Boolean(run) !== Boolean(sql);

function rulesOfLedger({ ledger, installed }: Spec): readonly Rule[] {
  const ofQueries = (['open', 'balance', 'deposit', 'received'] as const).flatMap((name): readonly Rule[] => {
    if (ledger?.[name] === undefined) return [];
    const { run, sql } = ledger[name];
    // biome-ignore format: each row is a rule
    return [
      [!hasExactlyOne(run, sql), `/ledger/${name}`, 'It needs either "run" or "sql".', 'Give one of them.'],
      [sql !== undefined && !installed.some(isDatabase), `/ledger/${name}`, '"sql" needs a database.', 'Add a service with "kind": "postgres" or "mysql".'],
    ];
  });
  const placeholders = placeholdersIn(JSON.stringify(ledger?.act ?? '{account} {amount}'));
  const missing = ['account', 'amount'].find((name) => !placeholders.includes(name));
  const remedy = `Give one field the value "{${missing}}".`;
  return [...ofQueries, [missing !== undefined, '/ledger/act', `It has no {${missing}}.`, remedy]];
}

/** Each invariant must be one command, or one query with an optional `at` that names its database. */
function rulesOfInvariants({ written }: Spec): readonly Rule[] {
  const reason = 'For hooks an invariant is one command or query for all orders.';
  const remedy = 'Give only "run" or "sql", without {order} or {key}.';
  return Object.entries(written.always ?? {}).map(([name, { run, sql, ...more }]) => {
    const hasOtherField = Object.keys(more).some((field) => field !== 'at' || sql === undefined);
    const isForOneOrder = /\{(order|key)\}/.test(run ?? sql ?? '');
    return [hasOtherField || isForOneOrder || !hasExactlyOne(run, sql), `/always/${name}`, reason, remedy];
  });
}

/** An effect without `at` is in the program's own books, and one with `at` is at that provider. */
function rulesOfEffects({ actions, effects }: Spec): readonly Rule[] {
  const [, secondOwn] = effects.filter(({ at }) => at === undefined);
  const [, secondAtProvider] = effects.filter(({ at, optional }) => at !== undefined && optional !== true);
  const second = secondOwn ?? secondAtProvider;
  // biome-ignore format: each row is a rule
  return [
    [actions.length > 0, '/actions', 'Hooks have no use for "actions".', 'See docs/guides/existing-service.md.'],
    [second !== undefined, `/effects/${second?.name}`, 'Hooks carry out one effect.', 'Keep one, and one at its provider.'],
  ];
}
