/** `compare` checks a draft no less because it has roles or peer messages, or because the prover does not take a claim. */
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../bin/folder.ts';
import { KNOWN } from '../known.ts';

const { finality, remove } = folder();
afterAll(remove);

const LONG = { ...KNOWN, timeout: 600_000 };
const FALSE_RECEIPT = /^broken +No false receipt \(RCPT\)/m;

const draftNamed = (name: string): string => fileURLToPath(new URL(`unbounded/${name}.ts`, import.meta.url));

function expectBroken(name: string, claim: RegExp, ...flags: readonly string[]): void {
  const { code, out } = finality(['compare', 'reference', draftNamed(name), '--workers', '1', ...flags]);
  expect([code, out]).toEqual([1, expect.stringMatching(claim)]);
}

test('a draft with peer messages meets a legal stop among three children', LONG, () => {
  expectBroken(
    'peers-release-after-stop',
    /^broken +Theorem 1 \(T1\).*child 3 answers PREPARED.*is forbidden to post.*POSTS.*takes I_CANNOT.*RELEASES/ms,
    '--accept',
    'I2,I2w',
  );
});

test('a silent role does not hide a receipt that is false with three children', LONG, () => {
  expectBroken('audited-receipt-after-two', FALSE_RECEIPT);
});

test('a claim that the prover does not take is searched with one child more than a fold counts', LONG, () => {
  expectBroken('receipt-after-three', FALSE_RECEIPT);
});

test('a silent role does not hide a receipt that is false only under two kinds of fault', LONG, () => {
  expectBroken('audited-presumed-abort', FALSE_RECEIPT);
});

test('a fold that counts too far for a search leaves the receipt not judged, and says why', LONG, () => {
  const { code, out } = finality(['compare', 'reference', draftNamed('receipt-after-eight'), '--workers', '1']);
  expect([code, out]).toEqual([2, expect.stringMatching(/^Not judged .*RCPT[^"]*"9\s+children/m)]);
});

test("a draft's own property is searched with one child more than a fold counts", LONG, () => {
  expectBroken('own-rule-after-three', /breaks CLOSE,\s+endsLast/);
});
