import { runInNewContext } from 'node:vm';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cloneInOurRealm, isError, isPromise } from '../../../../conformance/io/realms.ts';
import { comparedText } from '../../../../extras/own-models/party/json-form.ts';

test('errors and promises of another realm are known', () => {
  const values: unknown[] = runInNewContext('[new TypeError(), Promise.resolve(), {}]');
  expect(values.map(isError)).toEqual([true, false, false]);
  expect(values.map(isPromise)).toEqual([false, true, false]);
});

test('an event keeps its sets and maps where structuredClone belongs to another realm', () => {
  const event = () => ({ votes: new Map([['bank', [new Set([{ id: 1 }])]]]) });
  vi.stubGlobal('structuredClone', runInNewContext(String(event)));
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(comparedText(structuredClone(event()))).not.toBe(comparedText(event()));
  expect(comparedText(cloneInOurRealm(event()))).toBe(comparedText(event()));
});
