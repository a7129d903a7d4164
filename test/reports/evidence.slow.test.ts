/** Commands in reports are pasted into a shell. */
import { spawnSync } from 'node:child_process';
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { sanitizedLine } from '../../reports/characters.ts';
import { shellQuoted } from '../../reports/evidence.ts';

const ODD = [
  '',
  ' ',
  "it's",
  '"$HOME"',
  '`id`',
  '\\',
  '\\n',
  'ü',
  'u\u0308',
  '\n',
  '\t',
  '\u00ad',
  '\u200d',
  '👩\u200d🚀',
  '*',
  '!',
  '#',
];
const anyCommand = fc.array(fc.constantFrom(...ODD), { maxLength: 6 }).map((parts) => parts.join('x'));

test.prop([fc.array(anyCommand, { minLength: 40, maxLength: 80 })], { numRuns: 5 })(
  'bash reads every target as it was given, from a line that a report can hold',
  (texts) => {
    const words = texts.map(shellQuoted);
    expect(words.map(sanitizedLine)).toEqual(words);
    const { stdout } = spawnSync('bash', ['-c', `printf '%s\\0' ${words.join(' ')}`], {
      encoding: 'utf8',
      env: { ...process.env, LC_ALL: 'C.UTF-8' },
    });
    expect(stdout.split('\0').slice(0, -1)).toEqual(texts);
  },
);
