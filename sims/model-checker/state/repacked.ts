import type { Layout } from './layout.ts';
import { StateStore } from './state-store.ts';

/** The states of a store in another layout, under their old numbers. */
export function repacked(full: StateStore, from: Layout, to: Layout, numbered: boolean): StateStore {
  const store = new StateStore(to.words, numbered, Math.max(1024, full.size));
  const [state, code, numbers] = [new Int32Array(to.fields), new Int32Array(to.words), new Int32Array(1)];
  for (let number = 0; number < full.size; number++) {
    from.decode(full.data, number * from.words, state);
    to.encode(state, code);
    store.insertAll(code, 1, numbers);
  }
  return store;
}
