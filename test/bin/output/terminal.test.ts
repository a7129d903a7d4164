import { afterEach, expect, test, vi } from 'vitest';
import { terminalColours } from '../../../bin/output/terminal.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['1', '\u001b[31mtext\u001b[39m'],
  ['0', 'text'],
  [undefined, 'text'],
])('with FORCE_COLOR=%s, red text in a pipe is %j', (value, painted) => {
  vi.stubEnv('NO_COLOR', undefined);
  vi.stubEnv('FORCE_COLOR', value);
  expect(terminalColours().red('text')).toBe(painted);
});
