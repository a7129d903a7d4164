/** Every command and every role once, with as little work as shows that it runs. The slow tests go into each. */
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { allCommands } from '../../bin/options/command-list.ts';
import { allRoles } from '../../runs/roles.ts';
import { causeOf } from '../sentences.ts';
import { example, folder } from './folder.ts';

const strict = example('strict');
const inExamples = (path: string) => fileURLToPath(new URL(`../../examples/${path}`, import.meta.url));
const journal = inExamples('journals/crashed-refund.trace.ndjson');
const protocol = inExamples('protocols/two-phase-commit.ts');
const { finality, remove } = folder();
afterAll(remove);

/** In this order: later ones read what earlier ones wrote. Commands that take minutes or need a server only refuse. */
const RUNS: readonly (readonly [command: string, code: number, says: RegExp])[] = [
  ['init python', 0, /sink\.py/],
  ['doctor builtin:reference', 0, /ok/],
  ['test sink builtin:reference+releasesByTimer --case timer-log-commit', 1, /CEF-TIM/],
  ['test log builtin:overwrites --case first-write-decides', 1, causeOf('log/later-write-won')],
  ['test saga builtin:reference --case reply-lost', 0, /held/],
  ['test delegator builtin:reference --case canceled', 0, /held/],
  ['test agent builtin:reference --case card', 0, /held/],
  ['test coordinator builtin:reference --case composite-closes', 0, /held/],
  ['test system nowhere.system.json', 65, /no such file/],
  ['test hooks hooks:nowhere.effects.json', 65, /no such file/],
  ['test effects nowhere.effects.json', 65, /no such file/],
  ['sidecar ./hooks --sink-id bank', 64, /needs --log, --keys, --callers/],
  ['learn', 64, /command/i],
  ['schema trace', 0, /"\$schema"/],
  ['lint STRICT --events lint.ndjson', 0, /no finding|held|accepted/i],
  ['sim PROTOCOL --runs 1 --workers 1', 2, /inconclusive/],
  ['verify PROTOCOL --children 2', 0, /held/],
  ['prove --allow none', 0, /Proved +T1/],
  ['draft init my-draft.ts', 0, /my-draft\.ts/],
  ['compare reference refrence', 64, /refrence/],
  ['mutate --only M-02 --workers 1', 0, /M-02/],
  ['findings --workers none', 64, /--workers/],
  ['export itf JOURNAL', 0, /"states"/],
  ['gate lint.ndjson --write-policy policy.json', 0, /policy\.json/],
  ['runs', 0, /conformance|sink/],
  ['report lint.ndjson --format junit', 0, /<testsuites/],
  ['campaign status', 64, /database/i],
  ['main --runs none', 64, /--runs/],
  ['replay T1-0000000000', 65, /T1-0000000000/],
  ['explore nowhere.composite.json', 65, /no such file/],
  ['check JOURNAL --verbose', 0, /SAGA/],
  ['saga JOURNAL --at 2026-12-21T03:00:00Z', 1, /needs a person/],
  ['explain AG-05', 0, /gate-reference\+AG-05/],
  ['explain M-20', 0, /M-20/],
  ['explain SAGA-DOUBLE.charge', 0, /^SAGA-DOUBLE: /],
  ['list', 0, /mutants +built-in programs/],
  ['list mutants', 0, /saga +builtin:reference\+newKeyEachTime +Takes a new key/],
  ['list faults', 0, /coordinator-crash/],
];

test('every command and every role is among them', () => {
  const wanted = [...Object.keys(allCommands()), ...allRoles().map(({ name }) => `test ${name}`)];
  expect(wanted.filter((start) => !RUNS.some(([command]) => `${command} `.startsWith(`${start} `)))).toEqual([]);
});

test.each(RUNS)('finality %s exits %i', (command, wanted, says) => {
  const files: Readonly<Record<string, string>> = { STRICT: strict, JOURNAL: journal, PROTOCOL: protocol };
  const { code, out, err } = finality(command.split(' ').map((word) => files[word] ?? word));
  expect([code, `${out}${err}`]).toEqual([wanted, expect.stringMatching(says)]);
});
