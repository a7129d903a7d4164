import { expect, test } from 'vitest';
import {
  type ControlFinding,
  passesOnOneReplica,
  triesUntilViolation,
} from '../../../../conformance/hooks/causes/replica-evidence.ts';

/** Returns control runs with these findings. The last finding repeats. */
function controls(first: ControlFinding, ...later: ControlFinding[]): () => Promise<ControlFinding> {
  let next = first;
  return async () => {
    const finding = next;
    next = later.shift() ?? next;
    return finding;
  };
}

test('an attempt must show a violation again on two replicas', async () => {
  expect(await triesUntilViolation(controls('no violation', 'nothing', 'a violation'))).toBe(3);
  expect(await triesUntilViolation(controls('no violation'))).toBeUndefined();
  expect(await triesUntilViolation(controls('nothing'))).toBeUndefined();
});

test('a control run that has missed its pause point is no pass on one replica', async () => {
  expect(await passesOnOneReplica(controls('no violation'), 1)).toBe(true);
  expect(await passesOnOneReplica(controls('nothing', 'no violation'), 1)).toBe(false);
});

test('an attempt that fails rarely must pass more often', async () => {
  const failsAtThirdRun = () => controls('no violation', 'no violation', 'a violation');
  expect(await passesOnOneReplica(failsAtThirdRun(), 1)).toBe(true);
  expect(await passesOnOneReplica(failsAtThirdRun(), 2)).toBe(false);
});
