/** A trace or journal that is red stays red if one use of a name in it is renamed to a name that it lacks. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ENDED, journalOf, seen, lines as shipped } from '../../../extras/incidents/test/recovery/journal-words.ts';
import { checked, fileOf } from '../../../extras/incidents/test/trace-checker/words.ts';
import type { TraceCheckOptions } from '../../../extras/incidents/trace-checker/trace-check.ts';
import { exitCode, exitCodeOfRecovery } from '../../../runs/exit-code.ts';
import { inCorpus } from '../../../test/corpus.ts';
import {
  expectNoneGreen,
  memberOf,
  type Renaming,
  renamed,
  renamingsOf,
  usesIn,
} from '../../../test/renamed/renaming.ts';
import { sizeOf } from '../../../test/search.ts';

const DRAWS = sizeOf({ sample: 400, whole: 5_000 });

const read = (file: string): string => readFileSync(inCorpus(`traces/${file}`), 'utf8');
const parsed = (lines: readonly string[]): readonly object[] => lines.map((line) => JSON.parse(line));

const TRACES = ['blind', 'reported', 'relatives'].flatMap((folder) => {
  const all: Record<string, TraceCheckOptions & { violated?: unknown }> = JSON.parse(read(`${folder}/expected.json`));
  return Object.entries(all)
    .filter(([, { violated }]) => violated !== undefined)
    .map(([name, { trust }]) => ({
      name,
      options: trust === undefined ? {} : { trust },
      lines: parsed(read(`${folder}/${name}.trace.ndjson`).trim().split('\n')),
    }));
});

function codeOfTrace(lines: readonly object[], options: TraceCheckOptions): number {
  const result = checked(fileOf(...lines), options);
  return result.ok ? exitCode({ kind: 'trace', result: result.value }) : 65;
}

/**
 * Nothing lists keys, codes and the parties that are no children. So another key, and a code or party with a wholly
 * different name, tell another history, which is judged and may be right.
 */
function isAnotherHistory({ use, how }: Renaming): boolean {
  const member = use.isKey ? '' : memberOf(use);
  return member === 'key' || (how === 'as another word' && (member === 'code' || member === 'party'));
}

/** A line without one of these, or with an unknown type or role, is refused, so drawing them often would be a waste. */
const isRefused = ({ use }: Renaming): boolean =>
  (use.isKey ? /^(seq|at|type|composite|party|role)$/ : /^(type|role)$/).test(memberOf(use));

const renamingsIn = (lines: readonly object[]) =>
  renamingsOf(usesIn(lines), lines).filter((each) => !isAnotherHistory(each));

test('no red trace turns green', async () => {
  expect(TRACES.filter(({ lines, options }) => codeOfTrace(lines, options) !== 1)).toEqual([]);
  const all = TRACES.flatMap((trace) => renamingsIn(trace.lines).map((each) => ({ ...each, trace })));
  const isGreen = ({ trace, use, to }: (typeof all)[number]) =>
    codeOfTrace(renamed(trace.lines, use, to), trace.options) === 0;
  await expectNoneGreen(all.filter(isRefused), DRAWS / 10, isGreen);
  await expectNoneGreen(
    all.filter((each) => !isRefused(each)),
    DRAWS,
    isGreen,
  );
});

test('no red trace turns green by another name for a child that speaks for itself', () => {
  const green = TRACES.flatMap(({ name, lines, options }) => {
    const uses = usesIn(lines).filter((use) => {
      const isOfChild = Object(lines[Number(use.path[0])]).role === 'child' && memberOf(use) === 'party';
      return !use.isKey && isOfChild && Object(lines[Number(use.path[0])]).child === undefined;
    });
    return uses.filter((use) => codeOfTrace(renamed(lines, use, 'zebra'), options) === 0).map(() => name);
  });
  expect(green).toEqual([]);
});

const codeOfJournal = (lines: readonly object[]): number =>
  exitCodeOfRecovery(seen([journalOf(lines.map((line) => JSON.stringify(line)))]));

test('no journal that needs a person turns green', async () => {
  const closedTooEarly = parsed([...shipped(), ...ENDED.slice(-1).map((line) => line.replace('"seq":19', '"seq":15'))]);
  const journals = [parsed(shipped()), closedTooEarly, ...TRACES.map(({ lines }) => lines)].filter(
    (lines) => codeOfJournal(lines) === 1,
  );
  expect(journals.length).toBeGreaterThan(10);
  const all = journals.flatMap((lines) => renamingsIn(lines).map((each) => ({ ...each, lines })));
  await expectNoneGreen(all, DRAWS, ({ lines, use, to }) => codeOfJournal(renamed(lines, use, to)) === 0);
});
