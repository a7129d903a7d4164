/** The command line as a person meets it first: its help, and what it says of a mistake. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { testCommand } from '../../bin/commands/test.ts';
import { helpFor, isShownInHelp } from '../../bin/commands/test-help.ts';
import { allCommands, TASKS } from '../../bin/options/command-list.ts';
import { allTesters } from '../../runs/library/testers.ts';
import { VERSION } from '../../runs/version.ts';
import { sample } from '../level.ts';
import { example, folder } from './folder.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const strict = example('strict');
const { finality, remove } = folder();
afterAll(remove);

const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { readonly version: string };

describe('finality', () => {
  it('has the version of its package', () => {
    expect(VERSION).toBe(version);
    expect(finality(['--version']).out.trim()).toBe(version);
  });

  it('says first which command to run, and then groups all commands by task', () => {
    const { code, out } = finality(['--help']);
    const lines = out.trimEnd().split('\n');
    expect(code).toBe(0);
    expect(out.match(/^[A-Z].*:$/gm)).toEqual(['Which command do I run? If you have:', 'Options:', ...TASKS]);
    expect(lines.slice(0, 6).join(' ')).toContain('two-phase commit');
    expect(out).toMatch(/If you have:\n.*init hooks typescript --module\n +then npx vitest run\n/);
    const extras = out.slice(out.indexOf('\nExtras')).match(/(?<=^ {2})\w+/gm);
    expect(extras).toEqual(['learn', 'sidecar', 'check', 'saga', 'export', 'campaign']);
    expect(lines.indexOf('Options:')).toBeLessThanOrEqual(14);
    expect(lines.length).toBeLessThanOrEqual(55);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  });

  it('test effects --help has a file to copy, and no option of another role', () => {
    const [effects = '', all = ''] = [['effects'], []].map((role) => finality(['test', ...role, '--help']).out);
    for (const part of ['--depth', '--no-contain', '"composite-finality/effects"']) expect(effects).toContain(part);
    expect([effects, all].map((help) => help.includes('--card-key'))).toEqual([false, false]);
  });

  it('test ROLE --help has only the options of that role, and each option is in some help', () => {
    const command = testCommand();
    const shownFor = (role?: string) => command.options.filter((each) => isShownInHelp(role, each));
    const rolesWith = (flag: string) =>
      allTesters()
        .map(({ name }) => name)
        .filter((role) => shownFor(role).some(({ long }) => long === flag));
    expect(['--workflow', '--standby', '--card-key', '--as', '--real-time'].map(rolesWith)).toEqual([
      ['saga'],
      ['log'],
      ['agent'],
      ['party'],
      ['effects'],
    ]);
    expect(rolesWith('--probe')).toEqual(['delegator', 'agent']);
    for (const role of ['agent', 'system']) expect(rolesWith('--power-loss')).not.toContain(role);
    expect(rolesWith('--start-cmd')).toEqual(['log', 'saga', 'delegator', 'agent', 'coordinator']);
    expect(rolesWith('--runs')).not.toContain('log');
    const shown = [undefined, ...allTesters().map(({ name }) => name)].flatMap(shownFor);
    expect(command.options.filter((each) => !shown.includes(each))).toEqual([]);
    expect(finality(['test', 'agent', '--help']).out).toMatch(/--card-key.*docs\/extras\/a2a.*Examples:/s);
  });

  it.each(allTesters().map(({ name }) => name))('a shell can read the examples of test %s --help', (role) => {
    const [, examples = ''] = helpFor(role).split('\nExamples:\n');
    expect(examples).toContain('finality');
    expect(spawnSync('sh', ['-n'], { input: examples, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
  });

  it.each(['test party builtin:reference', 'init party python'])('%s advises no option that it lacks', (start) => {
    const draft = join(root, 'examples/drafts/cas-first.ts');
    const { code, err } = finality([...start.split(' '), '--system', draft, '--as', 'child']);
    expect([code, err]).toEqual([65, expect.stringContaining('is a draft, and a party needs a system')]);
    expect(err).not.toContain('--draft');
  });

  it.each(['sink', 'hooks'])('test %s --help fits on two screens, and says where the other options are', (role) => {
    const lines = finality(['test', role, '--help']).out.trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(48);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    for (const part of ['--case', '--power-loss', 'finality test --help']) expect(lines.join('\n')).toContain(part);
  });

  it('explain takes the name of a check of test effects', () => {
    const { code, out } = finality(['explain', 'SAGA-DOUBLE.charge']);
    expect([code, out]).toEqual([0, expect.stringMatching(/^SAGA-DOUBLE: /)]);
  });

  it.each(sample([...Object.keys(allCommands()), 'runs merge', 'test sink'], 3))(
    '%s --help shows examples and exits 0',
    (command) => {
      const { code, out } = finality([...command.split(' '), '--help']);
      expect(code).toBe(0);
      expect(out).toMatch(/exit codes.*examples?:/is);
    },
  );

  const MISUSES = [
    [['frobnicate']],
    [['sim']],
    [['sim', strict, '--runs', '-1']],
    [['sim', strict, '--runs', '1e9']],
    [['sim', strict, '--runs', 'NaN']],
    [['sim', strict, '--draft', 'refrence']],
    [['sim', strict, '--draft', 'reference+M-99']],
    [['sim', strict, '--draft', 'reference+hold_off_at=ack']],
    [['sim', strict, '--draft', 'reference+M-17+M-20']],
    [['sim', strict, '--faults', 'earthquake']],
    [['sim', strict, '--junit', strict]],
    [['sim', strict, '--junit', 'same', '--events', 'same']],
    [['sim', strict, '--junit', '']],
    [['verify', strict, '--children', '0']],
    [['verify', '--without', 'A4']],
    [['verify', '--order', 'random']],
    [['verify', '--allow', 'child-crash=-1']],
    [['list', 'constructor']],
    [['explain', 'CEF-NOWHERE-1']],
  ];
  it.each(sample(MISUSES, 3))('usage errors exit 64 with a sentence and no stack: %s', (args) => {
    const { code, out, err } = finality(args);
    expect(code).toBe(64);
    expect(out).toBe('');
    expect(err.length).toBeGreaterThan(10);
    expect(err).not.toMatch(/\n {4}at /);
  });
});
