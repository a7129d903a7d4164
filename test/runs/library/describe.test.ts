/** The suite inside a test runner: this very file is one use of it. */
import { describe, expect, it } from 'vitest';
import { referenceSink } from '../../../conformance/roles/sink/builtin.ts';
import { describeSinkConformance } from '../../../index.ts';
import { withoutWorld } from '../../conformance/capabilities.ts';

describeSinkConformance(referenceSink(), { describe, it });

describe('a sink with a fault', () => {
  it('fails the test of its case, with clause, schedule and fix', async () => {
    const tests = new Map<string, () => Promise<void>>();
    describeSinkConformance(referenceSink('takesALostCasForCommit'), {
      describe: (_, body) => body(),
      it: (name, body) => tests.set(name.split(':')[0] ?? '', body),
    });
    await expect(tests.get('cas-lost-to-abort')?.()).rejects.toThrow(
      /CEF-TIM-06[\s\S]*CAS refused[\s\S]*fix: act on the value that the refused CAS returned/,
    );
    await expect(tests.get('timer-log-empty')?.()).resolves.toBeUndefined();
  });

  it('is not tested by cases that do not exist', () => {
    expect(() => describeSinkConformance(referenceSink(), { describe, it, only: ['no-such-case'] })).toThrow(
      RangeError,
    );
  });

  it('is not green where no case applies to it', async () => {
    const tests = new Map<string, () => Promise<void>>();
    describeSinkConformance(withoutWorld('sink.effects'), {
      describe: (_, body) => body(),
      it: (name, body) => tests.set(name, body),
    });
    for (const [name, body] of tests) if (name !== 'some case applies') await body();
    await expect(tests.get('some case applies')?.()).rejects.toThrow('nothing was judged');
  });
});
