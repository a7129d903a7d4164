import { expect, test } from 'vitest';
import { Transcript } from '../../../conformance/harness/process/transcript.ts';

function heard(messages: number): Transcript {
  const transcript = new Transcript();
  for (let id = 1; id <= messages; id++) transcript.note(id % 2 === 1 ? '>' : '<', { id });
  return transcript;
}

test('few messages are all there, in their order', () => {
  expect(heard(3).latest(1_000, undefined)).toBe('> {"id":1}\n< {"id":2}\n> {"id":3}\n');
  expect(heard(0).latest(1_000, undefined)).toBe('');
});

test('of many the latest are there, and the first line says how many are not', () => {
  expect(heard(5).latest(25, undefined)).toBe('… 3 earlier messages\n< {"id":4}\n> {"id":5}\n');
  expect(heard(1_700).latest(30, undefined)).toBe('… 1698 earlier messages\n> {"id":1699}\n< {"id":1700}\n');
});

test('what differs from run to run is left out or numbered, so that equal digests stay equal', () => {
  const run = (nonce: string, digit: string): string => {
    const transcript = new Transcript();
    const [one, other] = [`sha256:${digit.repeat(64)}`, `sha256:${'9'.repeat(64)}`];
    transcript.note('>', { dataDir: `/folder/${nonce}`, handle: `${nonce}.a-case.handle-1`, digest: one });
    transcript.note('<', { digests: [other, one], signature: { kid: 'k', value: nonce } });
    return transcript.latest(1_000, nonce);
  };
  expect(run('7d47e576', '1')).toBe(
    '> {"dataDir":"…","handle":"a-case.handle-1","digest":"sha256:#1"}\n' +
      '< {"digests":["sha256:#2","sha256:#1"],"signature":{"kid":"k","value":"#3"}}\n',
  );
  expect(run('00aa11bb', '2')).toBe(run('7d47e576', '1'));
});
