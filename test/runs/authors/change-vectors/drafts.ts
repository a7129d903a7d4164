/** Changes of the child as an author writes them, and their vectors. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ChangeVectors } from '../../../../properties/results/result.ts';
import { changeVectors } from '../../../../runs/authors/change-vectors/change-vectors.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { compositeChange } from '../../../../runs/inputs/drafts/draft-change.ts';

const fileWith = (members: string): string => `import { defineDraft, outputs } from 'composite-finality';
export default defineDraft({ extends: 'reference', ${members} });
`;

/** A new state: a child whose timer has fired waits for `ms` before it asks the log. */
export const gracePeriod = (ms: number): string =>
  fileWith(`timers: { grace: ${ms} }, machines: { child: ({ redraw }) => redraw(({ PREPARED }) => {
    PREPARED.states.waiting.on['TIMER.reservation'] = 'grace';
    PREPARED.states.grace = {
      entry: [outputs.start('grace')],
      on: { 'TIMER.grace': { target: 'reading', actions: 'note expiry' } },
    };
  }) }`);

/** What a child does if the log is empty after its TTL: outside HOLD, and in HOLD. */
const onEmptyLog = (outside: string, inHold: string): string => `({ redraw }) => redraw(({ PREPARED }) => {
  PREPARED.states.reading.on['READ.EMPTY'] = [{ guard: 'the TTL has expired', target: '${outside}' }, 'waiting'];
  PREPARED.states.HOLD.states.reading.on['READ.EMPTY'] = [
    { guard: 'the TTL has expired', target: '${inHold}' },
    '#child.PREPARED.waiting',
  ];
})`;

/** `firstChild` is given the changed `child`, and changes it back. */
export const ONLY_THE_FIRST_ABORTS: string = fileWith(
  `machines: { child: ${onEmptyLog('HOLD', 'waiting')}, firstChild: ${onEmptyLog('casing', 'casing')} }`,
);

/** A draft is a name, a path, or the text of a file. */
export function vectorsOf(a: string, b: string): ChangeVectors {
  const folder = mkdtempSync(join(tmpdir(), 'finality-vectors-'));
  const read = (draft: string, file: string) => {
    if (!draft.includes('\n')) return draftFrom(draft);
    writeFileSync(join(folder, file), draft);
    return draftFrom(join(folder, file));
  };
  try {
    const drafts = [read(a, 'a.ts'), read(b, 'b.ts')] as const;
    return changeVectors(drafts, compositeChange(drafts));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
