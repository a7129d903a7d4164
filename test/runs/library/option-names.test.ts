import { readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import type * as library from '../../../index.ts';
import { check, checkPartyLog, prove, replay, simulate, testEffects, testParty, verify } from '../../../index.ts';
import { compositeSchedules, systemSchedules } from '../../../runs/fast-check/index.ts';
import { packaged, STRICT_EXAMPLE } from '../../../runs/inputs/examples.ts';
import { type OTHER_OPTIONS, refuseMisspeltOptions } from '../../../runs/library/option-names.ts';

type Options =
  | library.SimulateOptions
  | library.VerifyOptions
  | library.ProveOptions
  | library.CheckOptions
  | library.ReplayOptions
  | library.EffectsOptions
  | library.PartyOptions
  | library.PartyLogOptions;
type NamesOf<Each> = Each extends object ? keyof Each : never;

expectTypeOf<Exclude<NamesOf<Options>, keyof library.ConformanceOptions>>().toEqualTypeOf<
  (typeof OTHER_OPTIONS)[number]
>();

const RENAMED_BY_COMMAND = ['case', 'header'];
const misspelt = Object({ drafts: 'reference+M-20' });

test.each(Object.entries({ simulate, verify, check, replay, testEffects, testParty, checkPartyLog }))(
  '%s refuses a misspelt option',
  async (name, run) => {
    await expect(run(STRICT_EXAMPLE, misspelt)).rejects.toThrow(`${name} has no option "drafts"`);
  },
);

test('so do prove and the arbitraries of schedules', async () => {
  await expect(prove(misspelt)).rejects.toThrow('has no option "drafts"');
  expect(() => systemSchedules(STRICT_EXAMPLE, Object({ fault: 'calm' }))).toThrow('has no option "fault"');
  expect(() => compositeSchedules(STRICT_EXAMPLE, misspelt)).toThrow('has no option "drafts"');
});

test.each(['sim', 'verify', 'prove', 'check', 'replay', 'test'])(
  'no flag of the command %s looks misspelt, since the command passes its flags on',
  (command) => {
    const sections = readFileSync(packaged('docs/generated/commands.md'), 'utf8').split(/^#+ /m);
    const text = sections.filter((section) => new RegExp(`^\\W?finality ${command}\\b`).test(section)).join('');
    const names = [...text.matchAll(/--(?:no-)?([a-z][a-z-]*)/g)].map(([, flag = '']) =>
      flag.replace(/-(.)/g, (_, letter) => letter.toUpperCase()),
    );
    expect(names).not.toEqual([]);
    for (const name of names.filter((each) => !RENAMED_BY_COMMAND.includes(each)))
      expect.soft(() => refuseMisspeltOptions(command, { [name]: true })).not.toThrow();
  },
);
