/** Checks the options `ledger`, `database` and `always`, and gives them to the target. */

import { databasesOf } from '../../effects/file/spec.ts';
import type { HooksOptions, Ledger } from '../../harness/hooks-options.ts';
import type { TargetExtras } from '../../harness/role.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { misspeltName, nearestText } from '../../model/nearest-name.ts';
import {
  copyForEachCase,
  type DatabaseSource,
  kindOfUrl,
  onStartedServer,
  onVendorsServer,
} from './database/sources.ts';
import type { HooksTarget } from './trial/trial.ts';

const LEDGER_FUNCTIONS = ['open', 'balance', 'act'] as const;
const DATABASE_FIELDS = ['kind', 'setup'];
const DATABASE_FORMS =
  "give a URL that begins with postgres:// or mysql://, or { kind: 'postgres', setup } to have a server started";

/** A ledger may be an object with further fields of its own. */
function mistakeIn(ledger: Ledger): string | undefined {
  const fields: Readonly<Record<string, unknown>> = Object(ledger);
  const absent = LEDGER_FUNCTIONS.filter((name) => fields[name] === undefined);
  const misspelt = Object.keys(fields).find((name) => misspeltName(name, absent) !== undefined);
  if (misspelt !== undefined) return `\`ledger\` has no field "${misspelt}": ${nearestText(misspelt, absent)}`;
  const needed = LEDGER_FUNCTIONS.filter((name) => name !== 'act' || !absent.includes(name));
  const wrong = needed.find((name) => typeof fields[name] !== 'function');
  return wrong && `\`ledger.${wrong}\` is no function`;
}

function atUrl(url: string, title: string, ignore?: string[]): Parsed<DatabaseSource> {
  const kind = kindOfUrl(url);
  if (kind === undefined) return refused('', `${title} has no URL of PostgreSQL or MySQL`, DATABASE_FORMS);
  try {
    return parsed(onVendorsServer(url, title, { kind, ignore }));
  } catch (error) {
    const why = error instanceof CouldNotRun ? error.message : `${title} names a file that cannot be read`;
    return refused('', why, 'correct the URL, and percent-encode its password');
  }
}

function databaseOf(
  { source, isElsewhere }: HooksTarget,
  option: HooksOptions['database'],
): Parsed<DatabaseSource | undefined> {
  const [ofFile] = source.file === undefined ? [] : databasesOf(source.file.spec);
  if (option === undefined) {
    const variable = ofFile?.server?.slice('env:'.length);
    if (variable !== undefined) return atUrl(process.env[variable] ?? '', variable, ofFile?.ignore);
    return parsed(ofFile && copyForEachCase(ofFile));
  }
  if (ofFile !== undefined) return refused('', 'the file has a database already', 'leave out the option `database`');
  if (isElsewhere === true)
    return refused(
      '',
      'hooks that run already cannot be led to the relay',
      'give their command, or leave out `database`',
    );
  if (typeof option === 'string') return atUrl(option, '`database`');
  const { kind, setup = '' } = Object(option);
  const unknown = Object.keys(Object(option)).find((name) => !DATABASE_FIELDS.includes(name));
  if (unknown !== undefined) return refused('', `\`database\` has no field "${unknown}"`, DATABASE_FORMS);
  if (kind !== 'postgres' && kind !== 'mysql')
    return refused('', "`database.kind` is neither 'postgres' nor 'mysql'", DATABASE_FORMS);
  if (typeof setup !== 'string' && typeof setup !== 'function')
    return refused('', '`database.setup` is neither a function nor a command', 'give what makes your tables');
  return parsed(onStartedServer(option));
}

export function withOptions(target: HooksTarget, options: TargetExtras): Parsed<HooksTarget> {
  const { ledger, always, yesSandbox, powerLoss } = options;
  if (always !== undefined && typeof always !== 'function')
    return refused('', '`always` is no function', 'give one that throws if the books are wrong');
  const mistake = ledger === undefined ? undefined : mistakeIn(ledger);
  if (mistake !== undefined) return refused('', mistake, 'give the functions open and balance, and act if you need it');
  if (ledger !== undefined && target.source.file?.spec.ledger !== undefined)
    return refused('', 'the file has a ledger already', 'leave out the option `ledger`');
  const source = databaseOf(target, options.database);
  if (!source.ok) return source;
  const database = source.value;
  if (ledger !== undefined && powerLoss === true && database === undefined)
    return refused(
      '',
      'a loss of power would also take back the accounts that `ledger` opens in the data folder',
      'leave one of them out, or give the ledger as commands in an effects file',
    );
  if (database?.remoteHost !== undefined && yesSandbox !== true)
    return refused(
      '',
      `the database at ${database.remoteHost} is not on this machine, and the suite makes payments there and runs your jobs early`,
      'say --yes-sandbox (`yesSandbox: true` in a test) if that is what it is for',
    );
  /** An invariant sees all books, so a case beside it would show as a violation. */
  const takesTurns = database?.isShared === true || always !== undefined;
  return parsed({
    ...target,
    ledger,
    always,
    database,
    severalAtOnce: target.severalAtOnce && !takesTurns,
    end: async () => database?.end?.(),
  });
}
