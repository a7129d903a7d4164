/** docs/guides/your-own-protocol.md does what it says, step by step. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runPage } from './page-commands.ts';

describe('docs/guides/your-own-protocol.md', () => {
  const { ran, files } = runPage('docs/guides/your-own-protocol.md');

  it.each(ran)('$commands: prints what the page shows', ({ code, output, shown }) => {
    expect(code, output).toBe(0);
    expect(shown).not.toBe('');
    expect(output).toContain(shown);
  });

  it('ends with the file that stands in the examples', () => {
    const example = readFileSync(new URL('../examples/protocols/trip.ts', import.meta.url), 'utf8');
    expect(files.get('trip.ts')?.at(-1)).toBe(example);
  });
});
