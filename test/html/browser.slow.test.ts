/** The eyes of the other tests: they see what is wrong with a page. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { seriousFindings, startBrowser, unreachable } from './browser.ts';

test('a picture without words, a button that Tab skips, a request and an error are seen', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-browser-'));
  const browser = await startBrowser();
  try {
    const file = join(folder, 'bad.html');
    writeFileSync(
      file,
      '<html lang="en"><title>Bad</title><img src="gone.png"><button tabindex="-1">No</button><script>oops()</script></html>',
    );
    const { page, complaints } = await browser.open(pathToFileURL(file).href);
    expect(await seriousFindings(page)).toEqual([expect.stringContaining('image-alt')]);
    expect(await unreachable(page)).toEqual([expect.stringContaining('button')]);
    expect(complaints.join('\n')).toMatch(/asks for .*gone\.png/);
    expect(complaints.join('\n')).toMatch(/oops is not defined/);
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true, force: true });
  }
});
