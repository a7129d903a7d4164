import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { protocolPictures } from './protocol-pictures.ts';

test('docs/explanation/how-it-works.md shows runs of the model as it is (`npm run generate -- protocol-pictures` draws them)', async () => {
  const pictures = await protocolPictures();
  expect(pictures).toHaveLength(3);
  for (const [path, picture] of pictures) {
    await expect(picture).toMatchFileSnapshot(`../../docs/${path}`);
    expect(readFileSync('docs/explanation/how-it-works.md', 'utf8')).toContain(`](../${path})`);
  }
});
