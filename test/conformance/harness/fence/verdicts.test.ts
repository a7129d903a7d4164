import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { interferenceIn } from '../../../../conformance/harness/fence/interference.ts';
import { newJournal } from '../../../../conformance/harness/fence/new-journal.ts';
import { listOfChanges, verdictBehindFence } from '../../../../conformance/harness/fence/verdicts.ts';
import { folder } from '../../../bin/folder.ts';

const { path, remove } = folder();
afterAll(remove);

/** The process 1 has started the process 2. */
const WORKS = ['works 2', 'above 1'];
const RUNS = [{}, { hasStopped: true }, { violation: 'lost' }, { violation: 'silent', hasStopped: true }];
const STANDS = ['stands', 'stands', 'stands', 'stands'];
const AFTER_CHANGE = ['stands', 'not tested', 'doubtful', 'doubtful'];
const AFTER_REFUSAL = ['not tested', 'not tested', 'doubtful', 'not tested'];

test.each([
  ['nothing', WORKS, STANDS],
  ['a write that nobody reads', [...WORKS, 'ignored /a', 'written /a'], STANDS],
  [
    "a launcher's files and servers",
    [...WORKS, 'ignored /a', 'altered 1 /a', 'read 1 /a', 'refused 1 registry'],
    STANDS,
  ],
  ['a scratch file from before the work', ['ignored /a', 'altered 2 /a', ...WORKS], STANDS],
  ['a write that is read back at a start', ['ignored /a', 'written /a', 'read 2 /a', ...WORKS], AFTER_CHANGE],
  ['a removal during the work', [...WORKS, 'ignored /a', 'altered 2 /a'], AFTER_CHANGE],
  ['a removal by a helper', [...WORKS, 'ignored /a', 'altered 3 /a'], AFTER_CHANGE],
  ['a refusal before the work', ['refused 2 queue', ...WORKS], AFTER_REFUSAL],
  ['a refusal of a parent that works too', [...WORKS, 'works 1', 'refused 1 queue'], AFTER_REFUSAL],
])('the verdicts after %s', (_, lines, expected) => {
  const journal = newJournal(path);
  appendFileSync(join(journal.folder, 'journal'), lines.map((line) => `${line.replaceAll(' ', '\t')}\n`).join(''));
  expect(RUNS.map((run) => verdictBehindFence(interferenceIn(journal), run, 'remedy').is)).toEqual(expected);
});

test('changes are listed by their folders', () =>
  expect(listOfChanges(['/logs/b', 'the process 7 (by a signal)', '/logs/a', '/run/pid'])).toBe(
    '/logs/{a, b}; /run/pid; the process 7 (by a signal)',
  ));
