/** `npm run generate -- agent-picture` writes the picture of docs/extras/a2a/a2a.md: what a killed agent on the official SDK leaves behind. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { testSdkAgent } from '../../extras/a2a/test/examples/sdk-agent-run.ts';
import { savePicture, startBrowser } from '../../test/html/browser.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-picture-'));
const browser = await startBrowser();
try {
  const page = join(folder, 'agent.html');
  const { code, out } = await testSdkAgent(page, 'killed-at-work');
  if (code !== 0) throw new Error(`the run exits with ${code}: ${out}`);
  const opened = await browser.open(pathToFileURL(page).href, { width: 1180, height: 790 });
  if ((await opened.page.getByText('answers: canceled').count()) === 0)
    throw new Error('the task had ended before the kill');
  await savePicture(opened, fileURLToPath(new URL('../../docs/pictures/a2a-sdk-agent.png', import.meta.url)));
} finally {
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
}
