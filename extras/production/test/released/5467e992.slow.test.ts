/** The journal and the decision log that `examples/operating` has left. This journal is the first with the decisions that its sink has obeyed. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folder } from '../../../../test/bin/folder.ts';
import { openDecisionLog } from '../../log/open-log.ts';
import { createSink, openJournal } from '../../sink/index.ts';

test('the journal still knows its payment, and its child that cannot post', async () => {
  const { path, remove } = folder();
  onTestFinished(remove);
  cpSync(new URL('../../../../test/released/5467e992/journals', import.meta.url), path, { recursive: true });
  const log = await openDecisionLog(`sqlite:${join(path, 'decisions.sqlite')}`);
  onTestFinished(() => log.close?.());
  const notNow = async () => 'not now' as const;
  const sink = await createSink({
    sinkId: 'bank',
    journal: await openJournal(`sqlite:${join(path, 'journal.sqlite')}`),
    log,
    keys: JSON.parse(readFileSync(join(path, 'keys.json'), 'utf8')).keys,
    alert() {},
    hooks: { reserve: notNow, post: notNow, release: notNow, lookup: async () => 'absent' as const },
  });
  onTestFinished(() => sink.close());
  const status = await sink.handle('sink.status', { compositeId: 'trip-1', childId: 'airline' });
  expect(JSON.stringify(status)).toContain('EFFECTUATED');
  expect(JSON.stringify(await sink.handle('sink.list', {}))).toMatch(/trip-3.*CANNOT_POST/);
});
