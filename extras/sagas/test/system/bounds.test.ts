import { expect, test } from 'vitest';
import { NO_SAGA_FAULTS, SAGA_BOUNDS, sagaBoundsFrom } from '../../../../extras/sagas/system/bounds.ts';

test('a list allows what it names, and nothing else', () => {
  const read = (text: string) => sagaBoundsFrom(text);
  expect(read('restarts=2,changes')).toEqual({ ok: true, value: { ...NO_SAGA_FAULTS, restarts: 2, changes: 1 } });
  expect(read('usual')).toEqual({ ok: true, value: SAGA_BOUNDS });
  expect(read('none')).toEqual({ ok: true, value: NO_SAGA_FAULTS });
});

test.each(['restart', 'restarts=10', 'restarts=', '', 'restarts,,changes', 'usual,restarts'])(
  '%j is refused',
  (text) => {
    expect(sagaBoundsFrom(text).ok).toBe(false);
  },
);
