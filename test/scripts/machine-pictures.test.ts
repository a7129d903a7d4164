import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { machinePictures } from '../../scripts/machine-pictures.ts';

test('docs/explanation/drafts.md shows the charts as they are (`npm run generate -- pages` draws them)', async () => {
  const pictures = await machinePictures();
  expect(pictures).toHaveLength(5);
  for (const [path, picture] of pictures) {
    expect(readFileSync(`docs/${path}`, 'utf8'), path).toBe(picture);
    expect(readFileSync('docs/explanation/drafts.md', 'utf8')).toContain(`](../${path})`);
  }
});
