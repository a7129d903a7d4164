import { expect, test } from 'vitest';
import { targetOptionsIn } from '../../../runs/library/target-options.ts';

test('what starts, kills and looks at a target is written as a shell reads it', () => {
  const options = { startCmd: `redis-server --dir "$FINALITY_DATA_DIR"`, killCmd: './down.sh', yesSandbox: true };
  expect(targetOptionsIn(options)).toBe(
    `--yes-sandbox --start-cmd 'redis-server --dir "$FINALITY_DATA_DIR"' --kill-cmd ./down.sh`,
  );
});

test('a target that needs none of it has no options', () => {
  expect(targetOptionsIn({})).toBeUndefined();
});
