/** A sink's journal, and its claim in the decision log. `expected.txt` is what the release itself went on to do. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { folder } from '../../../../test/bin/folder.ts';
import { issueComposite } from '../../issuer/issuer.ts';
import { openDecisionLog } from '../../log/open-log.ts';
import { createSink, openJournal, type Sink } from '../../sink/index.ts';

const done = async () => 'done' as const;
const HOUR_MS = 3_600_000;

const decisionOf = (sink: Sink, method: string, params: object): Promise<string> =>
  sink.handle(method, params).then(
    (response) => Object(response).decision,
    () => 'an error',
  );

/** Opens a new journal and then the stored one, and commits the open child. The release raised `alertCount` alerts in doing so. */
export async function expectClaimAndPromiseKept(stored: URL, alertCount: number): Promise<void> {
  const { path, remove } = folder();
  onTestFinished(remove);
  cpSync(stored, path, { recursive: true });
  const textOf = (name: string) => readFileSync(join(path, name), 'utf8');
  const log = await openDecisionLog(`sqlite:${join(path, 'decisions.sqlite')}`);
  onTestFinished(() => log.close?.());
  const alerts = new Set<string>();
  const lines: string[] = [];

  async function started(file: string): Promise<Sink> {
    const sink = await createSink({
      sinkId: 'bank',
      journal: await openJournal(`sqlite:${join(path, file)}`),
      log,
      keys: JSON.parse(textOf('keys.json')).keys,
      alert: ({ reasonCode }) => void alerts.add(`${file} ${reasonCode}`),
      hooks: { reserve: done, post: done, release: done, lookup: async () => 'absent' as const },
    });
    onTestFinished(() => sink.close());
    return sink;
  }

  async function prepare(sink: Sink, compositeId: string): Promise<void> {
    const act = { cents: 900 };
    const children = ['child-1', 'child-2'].map((childId) => ({ childId, sinkId: 'bank', act, ttlMs: HOUR_MS }));
    const issued = issueComposite(JSON.parse(textOf('issuer.json')), { compositeId, validMs: HOUR_MS, children });
    const child = { compositeId, compositeDigest: issued.compositeDigest, ...issued.children[0] };
    await sink.handle('sink.stage', { ...child, act });
    lines.push(`prepare ${compositeId}: ${await decisionOf(sink, 'sink.prepare', child)}`);
  }

  await prepare(await started('other.sqlite'), 'at-another-journal');
  const sink = await started('journal.sqlite');
  const listed: Record<string, string>[] = Object(await sink.handle('sink.list', {})).children;
  lines.push(`lists: ${listed.map(({ compositeId, state, key }) => `${compositeId} ${state} ${key}`)}`);
  await prepare(sink, 'at-the-stored-journal');
  await expect.poll(() => alerts.size, { timeout: 120_000 }).toBeGreaterThanOrEqual(alertCount);
  lines.push(`alerts: ${[...alerts].sort()}`);
  const open = JSON.parse(textOf('child.json'));
  const register = { compositeId: open.compositeId, compositeDigest: open.compositeDigest };
  await log.write(register, 'COMMIT', { name: 'test', role: 'coordinator' });
  lines.push(`commit open: ${await decisionOf(sink, 'sink.commit', open)}`);

  expect(lines).toEqual(textOf('expected.txt').trimEnd().split('\n'));
}
