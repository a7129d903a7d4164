/** `npm run generate -- surface COMMIT`, run on the code of that release, writes the names that it has added to `COMMIT/surface.json`. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { COMMANDS } from '../../bin/options/command-list.ts';
import { ROLES } from '../../runs/roles.ts';
import { COMMAND } from '../../test/command.ts';
import { addedBy, additions } from '../../test/released/added-names.ts';
import { RELEASES } from '../../test/released/stored.ts';
import {
  actionNames,
  exportedNames,
  exportedValues,
  flagsOf,
  inRepository,
  keysOfResults,
  namesPrinted,
  type Surface,
} from '../../test/released/surface.ts';

const [release] = process.argv.slice(2);
if (release === undefined) throw new Error('name the commit of the release');
const record = inRepository(`test/released/${release}/surface.json`);
if (existsSync(record)) throw new Error(`${record} exists. What a release offered is never written again.`);

const jsonIn = (path: string) => JSON.parse(readFileSync(inRepository(path), 'utf8'));
const printed = (line: string): string =>
  execFileSync(process.execPath, [...COMMAND, ...line.split(' ')], { encoding: 'utf8', maxBuffer: 2 ** 28 });

const earlier = RELEASES.filter((each) => each !== release).map(addedBy);
const commandLines = new Set(earlier.flatMap((each) => Object.keys(each.printed)));

async function exportsByEntry(): Promise<Surface['exports']> {
  const exports: Record<string, readonly string[]> = {};
  for (const [entry, { default: built }] of Object.entries<{ default?: string }>(jsonIn('package.json').exports)) {
    if (built === undefined) continue;
    const source = inRepository(built.replace(/^\.\/dist\/(.*)js$/, '$1ts'));
    exports[entry] = [...exportedNames(source), ...(await exportedValues(source))];
  }
  return exports;
}

const commands = await Promise.all(Object.values(COMMANDS).map(({ load }) => load()));
const builtins = ROLES.flatMap(({ name: role, mutants = [] }) =>
  mutants.length === 0 ? [] : [[role, mutants.map(({ name }) => name)]],
);
const surface: Surface = {
  exports: await exportsByEntry(),
  flags: Object.assign({}, ...commands.map((command) => flagsOf(command))),
  cases: Object.fromEntries(ROLES.map(({ name, cases }) => [name, cases.map(({ id }) => id)])),
  builtins: Object.fromEntries(builtins),
  action: actionNames(inRepository('action.yml')),
  results: keysOfResults(JSON.parse(printed('schema result')), JSON.parse(printed('schema recovery'))),
  printed: Object.fromEntries([...commandLines].map((line) => [line, namesPrinted(printed(line))])),
};
mkdirSync(new URL('.', record), { recursive: true });
writeFileSync(record, `${JSON.stringify(additions(surface, earlier), null, 2)}\n`);
