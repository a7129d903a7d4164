/** Nothing that a release offered may go. Additions need no change here. */
import { readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { commandLine } from '../../bin/options/command-line.ts';
import { COMMANDS } from '../../bin/options/command-list.ts';
import { roleNamed } from '../../runs/roles.ts';
import { addedBy, additions, without as gone } from './added-names.ts';
import { RELEASES, type Release } from './stored.ts';
import {
  actionNames,
  exportedNames,
  exportedValues,
  flagsOf,
  inRepository,
  keysOfResults,
  namesPrinted,
} from './surface.ts';

const ENTRY_POINTS: Readonly<Record<string, string>> = {
  '.': 'index.ts',
  './a2a': 'model/delegation/extension.ts',
  './coordinator': 'extras/production/coordinator/coordinator.ts',
  './issuer': 'extras/production/issuer/issuer.ts',
  './log': 'extras/production/log/open-log.ts',
  './sink': 'extras/production/sink/index.ts',
  './machines': 'model/plain/index.ts',
  './fast-check': 'runs/fast-check/index.ts',
  './fake-timers': 'extras/own-models/party/conformance/fake-timers/index.ts',
};

async function printed(line: string): Promise<string> {
  const [name = '', ...rest] = line.split(' ');
  const command = await COMMANDS[name]?.load();
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    await command?.exitOverride().parseAsync(rest, { from: 'user' });
    return write.mock.calls.map(([text]) => text).join('');
  } finally {
    write.mockRestore();
    process.exitCode = undefined;
  }
}

/** The released exports that an entry point lacks, if its file has this text. */
async function goneExports(names: readonly string[], file: URL, text?: string): Promise<readonly string[]> {
  return gone(names, [...exportedNames(file, text), ...(await exportedValues(file))]);
}

const withNewExports = RELEASES.filter((release) => addedBy(release).exports['.'] !== undefined);

test.each([RELEASES[0], withNewExports.at(-1)])('an export of %s is missed once it is removed', async (release) => {
  const names = addedBy(release as Release).exports['.'] ?? [];
  const file = inRepository('index.ts');
  const text = readFileSync(file, 'utf8');
  const removed = names.find((name) => new RegExp(`\\b${name}\\b`).test(text));
  const withoutExport = text.replace(new RegExp(`\\b${removed}\\b`, 'g'), '');
  expect(await goneExports(names, file, withoutExport)).toEqual([removed]);
});

describe.each(RELEASES)('what %s added is still there', (release) => {
  const surface = addedBy(release);

  test('the list repeats no name of an earlier release', () => {
    expect(additions(surface, RELEASES.slice(0, RELEASES.indexOf(release)).map(addedBy))).toEqual(surface);
  });

  test.each(Object.entries(surface.exports))('the exports of "%s"', async (entry, names) => {
    const source = ENTRY_POINTS[entry] ?? '';
    const { exports } = JSON.parse(readFileSync(inRepository('package.json'), 'utf8'));
    expect(exports[entry].default).toBe(`./dist/${source.replace(/ts$/, 'js')}`);
    expect(await goneExports(names, inRepository(source))).toEqual([]);
  });

  test('the programs up to this release import every export', () => {
    const programs = RELEASES.slice(0, RELEASES.indexOf(release) + 1).map((each) =>
      readFileSync(new URL(`${each}/program.test.ts`, import.meta.url), 'utf8'),
    );
    const imported =
      programs
        .flatMap((text) => text.match(/^import (?:type )?\{[^}]*\}/gm) ?? [])
        .join()
        .match(/\w+/g) ?? [];
    const names = Object.values(surface.exports)
      .flat()
      .filter((name) => !name.startsWith('value '));
    expect(gone(names, imported)).toEqual([]);
  });

  test.each(Object.entries(surface.flags))('the flags of %s', async (name, flags) => {
    const words = name.split(' ');
    const { command } = commandLine(words);
    const loaded = await COMMANDS[command[0] ?? '']?.load();
    const today = command.filter((word) => /^[a-z]/.test(word)).join(' ');
    const inTodaysWords = (flag: string): string =>
      commandLine([...words, ...flag.split(' ')])
        .command.slice(command.length)
        .join(' ');
    const all = loaded === undefined ? {} : flagsOf(loaded);
    /** The role after `test` was a subcommand, and is an argument now. */
    const now = all[today] ?? (today === 'test sink' ? all.test : undefined);
    expect(now).toBeDefined();
    /** A flag that lists no choices any more checks its value itself. */
    const isFree = (flag: string): boolean =>
      flag.includes('=') && !now?.some((each) => each.startsWith(flag.replace(/=.*/, '=')));
    expect(gone(flags.map(inTodaysWords), now).filter((flag) => !isFree(flag))).toEqual([]);
  });

  test.each(Object.entries(surface.cases))('the cases of the role %s', (role, ids) => {
    const now = roleNamed(role)?.cases.map(({ id }) => id);
    expect(gone(ids, now)).toEqual([]);
  });

  test.each(Object.entries(surface.builtins))('the built-in targets of the role %s', (role, names) => {
    expect(names.filter((name) => roleNamed(role)?.builtin(name).ok !== true)).toEqual([]);
  });

  test('the inputs and outputs of the action', () => {
    expect(gone(surface.action, actionNames(inRepository('action.yml')))).toEqual([]);
  });

  test('the keys of results', async () => {
    const now = keysOfResults(JSON.parse(await printed('schema result')), JSON.parse(await printed('schema recovery')));
    for (const [kind, keys] of Object.entries(surface.results)) expect(gone(keys, now[kind]), kind).toEqual([]);
  });

  test.each(Object.entries(surface.printed))('what `%s` prints', async (line, names) => {
    expect(gone(names, namesPrinted(await printed(line)))).toEqual([]);
  });
});
