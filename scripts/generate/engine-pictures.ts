/**
 * `npm run generate -- engine-pictures` takes the screenshots of docs/extras/sagas/engines.md. For the workflow engines DBOS and Restate, each shows the
 * report of a saga that is killed after its payment: once for the naive starter (`at-first`), which must fail, and once for the correct one.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ENGINES } from '../../extras/sagas/test/conformance/engine-servers.ts';
import { COMMAND } from '../../test/command.ts';
import { savePicture, startBrowser } from '../../test/html/browser.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'finality-picture-'));
const browser = await startBrowser();
try {
  for (const engine of ['dbos', 'restate'] as const) {
    const { env, stop } = await ENGINES[engine]();
    try {
      for (const [form, code, height] of [
        [' at-first', 1, 1130],
        ['', 0, 690],
      ] as const) {
        const name = `${engine}${form.replace(' ', '-')}`;
        const page = join(folder, `${name}.html`);
        const target = `stdio:node starters/engines/${engine}.ts${form}`;
        const run = ['test', 'saga', target, '--case', 'killed-after-the-effect-without-keys', '--html', page];
        const { status, stderr } = spawnSync(process.execPath, [...COMMAND, ...run, '--events', join(folder, name)], {
          cwd: root,
          encoding: 'utf8',
          env: { ...process.env, ...env },
        });
        if (status !== code) throw new Error(`the run exits with ${status}, not with ${code}: ${stderr}`);
        const opened = await browser.open(pathToFileURL(page).href, { width: 1180, height });
        await savePicture(opened, join(root, 'docs', 'pictures', `${name}.png`));
      }
    } finally {
      await stop();
    }
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
}
