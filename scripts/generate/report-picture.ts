/** `npm run generate -- report-picture` writes `docs/pictures/report.png`: the page of the run that the README begins with, as one first sees it. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { COMMAND } from '../../test/command.ts';
import { savePicture, startBrowser } from '../../test/html/browser.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'finality-picture-'));
const browser = await startBrowser();
try {
  const page = join(folder, 'report.html');
  const run = ['test', 'effects', 'examples/effects/shop/shop.effects.json', '--depth', '1', '--yes-sandbox'];
  const outputs = ['--html', page, '--events', join(folder, 'run.events.ndjson')];
  const { status, stderr } = spawnSync(process.execPath, [...COMMAND, ...run, ...outputs], {
    cwd: root,
    encoding: 'utf8',
  });
  if (status !== 1) throw new Error(`the run exits with ${status}, not with 1 for a violation: ${stderr}`);
  const opened = await browser.open(pathToFileURL(page).href, { width: 1180, height: 1060 });
  await savePicture(opened, join(root, 'docs', 'pictures', 'report.png'));
} finally {
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
}
