import { expect, test, vi } from 'vitest';
import { SettingsWatch, settingsInLogResponse } from '../../../conformance/kit/settings-watch.ts';

const OFF = { name: 'fsync', value: 'off', risk: 'it forgets', remedy: 'set fsync = on' };

function watching(accepted: string[] = []) {
  const ports = { store: 'the log', accepted, time: 0, read: vi.fn(), alert: vi.fn(), warn: vi.fn() };
  return { ports, watch: new SettingsWatch({ ...ports, now: () => ports.time }) };
}

test('a store that was away is read at once, and an objection lasts until a reading ends it', async () => {
  const { ports, watch } = watching();
  const away = () => Promise.reject(new Error('away'));
  const objections = [];
  for (const [time, read] of [
    [0, away],
    [1, async () => [OFF]],
    [2, async () => []],
    [6_000, away],
    [12_000, async () => [OFF]],
    [18_000, async () => []],
  ] as const) {
    ports.time = time;
    ports.read.mockImplementation(read);
    objections.push((await watch.check()) !== undefined);
  }
  expect(objections).toEqual([false, true, true, true, true, false]);
  expect(ports.alert.mock.calls).toEqual([[expect.stringContaining('fsync is off (set fsync = on)')]]);
});

test('an accepted setting and one that cannot be read are no objection, and another one is', async () => {
  const { ports, watch } = watching(['fsync']);
  ports.read.mockResolvedValue([OFF, { name: 'replicas', value: 'not known', unread: 'denied', remedy: 'grant it' }]);
  expect(await watch.check()).toBeUndefined();
  expect(ports.warn.mock.calls).toEqual([['the setting "replicas" of the log cannot be read', 'denied; grant it']]);
  ports.time = 6_000;
  ports.read.mockResolvedValue([OFF, { ...OFF, name: 'full_page_writes' }]);
  expect(await watch.check()).toMatch(/give --accept-setting 'full_page_writes'$/);
});

test('a log without log.settings has none, and any other error is no reading', async () => {
  expect(await settingsInLogResponse(Promise.reject({ code: -32601 }))).toEqual([]);
  await expect(settingsInLogResponse(Promise.reject({ code: -32011 }))).rejects.toEqual({ code: -32011 });
});
