import { expect, test } from 'vitest';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { limitationLines } from '../../../reports/text/comparison.ts';

const NOTHING_DIFFERS = { drafts: ['reference', 'mine.ts'], children: 2, settings: [], properties: [], lostProofs: [] };
const limitsOf = (fields: object) => limitationLines({ ...NOTHING_DIFFERS, ...fields } as never, NO_COLOURS).join('\n');

test('a comparison says that no proof is lost only if the change breaks no claim', () => {
  expect(limitsOf({ claims: [{ property: 'T1', verdict: 'proved' }] })).toContain('none is lost');
  expect(limitsOf({ claims: [{ property: 'T1', verdict: 'broken', inBaseline: false }] })).toBe('');
});

test('a comparison says once for each reason why it has not judged some rules', () => {
  const held = { verdict: 'held', claimed: true, upTo: null };
  const open = { ...held, verdict: 'not judged', why: 'the search "9 children" did not end' };
  const properties = ['RCPT', 'CUR'].map((property) => ({ property, change: 'same', verdicts: [held, open] }));
  expect(limitsOf({ properties })).toContain('Not judged  RCPT, CUR: the search "9 children" did not end');
});
