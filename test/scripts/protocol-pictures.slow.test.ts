import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { protocolPictures } from '../../scripts/protocol-pictures.ts';

test('docs/how-it-works.md shows runs of the model as it is (`npm run pages` draws them)', () => {
  const pictures = protocolPictures();
  expect(pictures).toHaveLength(3);
  for (const [path, picture] of pictures) {
    expect(readFileSync(`docs/${path}`, 'utf8'), path).toBe(picture);
    expect(readFileSync('docs/how-it-works.md', 'utf8')).toContain(`](${path})`);
  }
});
