import { expect, it } from 'vitest';
import { protocolAnswer } from '../../../../../extras/own-models/protocol/model/closing.ts';
import { TWO_PHASE_COMMIT } from '../fixture.ts';

const { faults, ...withoutFaults } = TWO_PHASE_COMMIT;

it('a file that calls its faults mishaps is the same protocol', () => {
  const stored = protocolAnswer({ ...withoutFaults, mishaps: faults }, []);
  expect(stored).toEqual(protocolAnswer(TWO_PHASE_COMMIT, []));
  expect(stored).toMatchObject({ protocol: { mishaps: [{ event: 'REFUSE' }] } });
});

it('mishaps that are no list are refused', () => {
  expect(protocolAnswer({ ...withoutFaults, mishaps: 'none' }, [])).toHaveProperty('problems');
});
