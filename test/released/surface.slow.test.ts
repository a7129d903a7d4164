/** Nothing that a release offered may go. Additions need no change here. */
import { readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { commandLine } from '../../bin/options/command-line.ts';
import { COMMANDS } from '../../bin/options/command-list.ts';
import { roleNamed } from '../../runs/roles.ts';
import { RELEASES } from './stored.ts';
import {
  actionNames,
  exportedNames,
  exportedValues,
  flagsOf,
  inRepository,
  keysOfResults,
  namesPrinted,
  type Surface,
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

const gone = (then: readonly string[], now: readonly string[] = []): readonly string[] => {
  const present = new Set(now);
  return then.filter((name) => !present.has(name));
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

describe.each(RELEASES)('what %s offered is still there', (release) => {
  const surface: Surface = JSON.parse(readFileSync(new URL(`${release}/surface.json`, import.meta.url), 'utf8'));

  test.each(Object.entries(surface.exports))('the exports of "%s"', async (entry, names) => {
    const source = ENTRY_POINTS[entry] ?? '';
    const { exports } = JSON.parse(readFileSync(inRepository('package.json'), 'utf8'));
    expect(exports[entry].default).toBe(`./dist/${source.replace(/ts$/, 'js')}`);
    const file = inRepository(source);
    expect(gone(names, [...exportedNames(file), ...(await exportedValues(file))])).toEqual([]);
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
