/** An orchestrator that works in one case, and in the next one exits after its first answer. */
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { folder } from '../../../../test/bin/folder.ts';
import { causeOf, pattern } from '../../../../test/sentences.ts';

const STARTER = fileURLToPath(new URL('../../../../starters/saga.py', import.meta.url));
const { path, written, remove } = folder();
afterAll(remove);

test('if the orchestrator has exited, that is the cause', async () => {
  written(
    'exits.sh',
    `mkdir '${path}/started' 2>/dev/null && exec python3 '${STARTER}'\nsed -u 1q | python3 '${STARTER}'\nexit 3\n`,
  );
  const options = { cases: ['all-goes-well', 'reply-lost'], jobs: 1 };
  const { text } = await runConformance('saga', `stdio:sh '${path}/exits.sh'`, options);
  expect(text).toMatch(pattern`Cause +${causeOf('target/ended', { how: 'exited with code 3' })}`);
});
