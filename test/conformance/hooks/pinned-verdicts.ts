/**
 * Keeps the verdict of each known fault from drifting. `verdicts/BATCH.json` has the first failure of each fault: its case, the blamed hook,
 * the code, and the circumstances by which the report chooses a cause. A fault whose failure differs by chance has several entries, and may
 * show any of them. With `PIN_VERDICTS=1`, a test adds the verdict that it sees. Delete an entry that a repair has outdated.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import type { ConformanceResult } from '../../../properties/results/result.ts';

type Verdicts = Readonly<Record<string, readonly string[]>>;

/** Returns a line such as `hooks-plain: post hooks/twice; after: repeat; response: done`. */
function verdictOf({ cases }: ConformanceResult): string {
  const failed = cases.find(({ verdict }) => verdict.verdict === 'failed');
  const [reason] = failed?.reasons ?? [];
  if (failed === undefined || reason === undefined) return 'no case has failed with a reason';
  // The text and the stack of an exception have ports and paths in them. Whether a control run gets through depends on the funds that are left.
  const { hook, exception: _exception, stack: _stack, control: _control, ...circumstances } = reason.facts;
  // These two only choose the words of the headline and the cause.
  const { stopped: _stopped, writer: _writer, ...ofAdvice } = circumstances;
  const described = Object.entries(ofAdvice).map(([name, value]) => `${name}: ${value}`);
  // This fact depends on the load, which is a defect that test/unstable.json explains.
  const certain = described.filter((each) => each !== 'job: not interrupted');
  return [`${failed.id}: ${hook} ${reason.code}`, ...certain.toSorted()].join('; ');
}

export function expectPinnedVerdict(
  batch: string,
  fault: string,
  { result, text }: { readonly result: ConformanceResult; readonly text: string },
): void {
  const file = fileURLToPath(new URL(`verdicts/${batch}.json`, import.meta.url));
  const verdicts: Verdicts = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  const pinned = verdicts[fault] ?? [];
  const seen = verdictOf(result);
  if (process.env.PIN_VERDICTS === undefined) expect(pinned, `The verdict is "${seen}".\n${text}`).toContain(seen);
  else writeFileSync(file, `${JSON.stringify({ ...verdicts, [fault]: [...new Set([...pinned, seen])] }, null, 2)}\n`);
}
