import { readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { OPTIONS_OF, removeOldOutputsAndCheckOptions } from '../../../../runs/library/option-names.ts';
import { KNOWN } from '../../../../test/known.ts';
import { compositeSchedules, type ScheduleOptions, systemSchedules } from '../../../fast-check.ts';
import type * as library from '../../../index.ts';
import { check, checkPartyLog, prove, replay, simulate, testEffects, testParty, verify } from '../../../index.ts';

type NamesOf<Caller extends keyof typeof OPTIONS_OF> = (typeof OPTIONS_OF)[Caller][number];

expectTypeOf<NamesOf<'simulate'>>().toEqualTypeOf<keyof library.SimulateOptions>();
expectTypeOf<NamesOf<'verify'>>().toEqualTypeOf<keyof library.VerifyOptions>();
expectTypeOf<NamesOf<'prove'>>().toEqualTypeOf<keyof library.ProveOptions>();
expectTypeOf<NamesOf<'check'>>().toEqualTypeOf<keyof library.CheckOptions>();
expectTypeOf<NamesOf<'replay'>>().toEqualTypeOf<keyof library.ReplayOptions>();
expectTypeOf<NamesOf<'testEffects'>>().toEqualTypeOf<keyof library.EffectsOptions>();
expectTypeOf<NamesOf<'testParty'>>().toEqualTypeOf<keyof library.PartyOptions>();
expectTypeOf<NamesOf<'checkPartyLog'>>().toEqualTypeOf<keyof library.PartyLogOptions>();
expectTypeOf<NamesOf<'an arbitrary of schedules'>>().toEqualTypeOf<keyof ScheduleOptions>();

const RENAMED_BY_COMMAND = ['case', 'header'];
const misspelt = Object({ drafts: 'reference+M-20' });

test.each(Object.entries({ simulate, verify, check, replay, testEffects, testParty, checkPartyLog }))(
  '%s refuses a misspelt option',
  async (name, run) => {
    await expect(run(STRICT_EXAMPLE_PATH, Object({ verbos: true }))).rejects.toThrow(`${name} has no option "verbos"`);
  },
);

test('so do prove and the arbitraries of schedules', async () => {
  await expect(prove(misspelt)).rejects.toThrow('has no option "drafts"');
  expect(() => systemSchedules(STRICT_EXAMPLE_PATH, Object({ fault: 'calm' }))).toThrow('has no option "fault"');
  expect(() => compositeSchedules(STRICT_EXAMPLE_PATH, misspelt)).toThrow('has no option "drafts"');
});

test('a function takes shared options that only look like those of another function', KNOWN, async () => {
  const shared = Object({ timeoutMs: 5_000, job: 'nightly', replica: 2, runs: 5, workers: 1 });
  expect((await simulate(STRICT_EXAMPLE_PATH, shared)).kind).toBe('campaign');
  await expect(testEffects('none.yaml', shared)).rejects.toThrow('testEffects has no option "timeoutMs"');
});

test('no function takes an option of another one for a misspelling', () => {
  const all = Object.fromEntries(Object.values(OPTIONS_OF).flatMap((names) => names.map((name) => [name, true])));
  for (const caller of Object.keys(OPTIONS_OF))
    expect(() => removeOldOutputsAndCheckOptions(caller as 'verify', all)).not.toThrow();
});

test.each([
  ['sim', 'simulate'],
  ['verify', 'verify'],
  ['prove', 'prove'],
  ['check', 'check'],
  ['check', 'checkPartyLog'],
  ['replay', 'replay'],
  ['test', 'testEffects'],
  ['test', 'testParty'],
] as const)(
  'no flag of the command %s looks misspelt to %s, to which the command passes its flags on',
  (command, caller) => {
    const sections = readFileSync(pathInPackage('docs/generated/commands.md'), 'utf8').split(/^#+ /m);
    const text = sections.filter((section) => new RegExp(`^\\W?finality ${command}\\b`).test(section)).join('');
    const names = [...text.matchAll(/--(?:no-)?([a-z][a-z-]*)/g)].map(([, flag = '']) =>
      flag.replace(/-(.)/g, (_, letter) => letter.toUpperCase()),
    );
    expect(names).not.toEqual([]);
    for (const name of names.filter((each) => !RENAMED_BY_COMMAND.includes(each)))
      expect.soft(() => removeOldOutputsAndCheckOptions(caller, { [name]: true })).not.toThrow();
  },
);
