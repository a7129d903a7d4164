import { expect, test } from 'vitest';
import { StartedStores } from '../../../../conformance/hooks/stores/started-stores.ts';

const start = async () => 'a store';

test('a setup that is made anew for each run is refused, and another setup still gets its store', async () => {
  const stores = new StartedStores<string>();
  const withNewSetup = () => stores.of(() => {}, 'books', start);
  for (let run = 0; run < 50; run++) await withNewSetup();
  await expect(withNewSetup()).rejects.toThrow('define it once');
  expect(await stores.of('./migrate.sh', 'books', start)).toBe('a store');
});
