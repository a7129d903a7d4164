import { expect, test } from 'vitest';
import { rivalsOfJobIn, transitionsBy } from '../../../../conformance/hooks/order/machine.ts';

const CALLS = ['reserve', 'post', 'release', 'lookUp', 'reverse'] as const;

test('the machine gives each victim its path and its rivals, with the usual transition first', () => {
  const lines = CALLS.flatMap(transitionsBy).map(
    ({ call, state, path, rivals }) =>
      `${call} in ${state} [${path.join(', ')}] meets ${rivals.map((rival) => rival.call).join(', ') || 'nothing'}`,
  );
  expect(lines).toMatchInlineSnapshot(`
    [
      "reserve in new [] meets reserve, release",
      "reserve in posted [reserve, post] meets post, lookUp, reserve",
      "reserve in held [reserve] meets post, release, lookUp, reserve",
      "reserve in released [reserve, release] meets release, reserve",
      "reserve in overtaken [release] meets reserve, release",
      "reserve in absent [reserve, lookUp] meets post, lookUp, reserve",
      "reserve in poor [lack of funds] meets reserve, release",
      "reserve in refused [lack of funds, reserve] meets reserve, release",
      "post in held [reserve] meets post, lookUp, reserve",
      "post in posted [reserve, post] meets post, lookUp, reserve",
      "post in absent [reserve, lookUp] meets post, lookUp, reserve",
      "post in expired [reserve, expiry] meets post",
      "release in held [reserve] meets release, reserve",
      "release in new [] meets reserve, release",
      "release in maybe held [lost reply to reserve] meets release",
      "release in released [reserve, release] meets release, reserve",
      "release in overtaken [release] meets reserve, release",
      "release in poor [lack of funds] meets reserve, release",
      "release in refused [lack of funds, reserve] meets reserve, release",
      "release in expired [reserve, expiry] meets release",
      "lookUp in maybe posted [reserve, lost reply to post] meets lookUp",
      "lookUp in posted [reserve, post] meets post, lookUp, reserve",
      "lookUp in held [reserve] meets post, lookUp, reserve",
      "lookUp in absent [reserve, lookUp] meets post, lookUp, reserve",
      "post in reversing [reserve, post, reversal] meets post, lookUp",
      "post in reversal absent [reserve, post, reversal, lookUp] meets post, lookUp",
      "post in reversed [reserve, post, reversal, post] meets post, lookUp",
    ]
  `);
});

test('no post meets a release, since the kit sends only one of the two', () => {
  const rivalsOf = (call: 'post' | 'release') =>
    transitionsBy(call).flatMap(({ rivals }) => rivals.map((each) => each.call));
  expect(rivalsOf('post')).not.toContain('release');
  expect(rivalsOf('release')).not.toContain('post');
});

test('the job of an expired hold meets both calls that can end the hold', () => {
  expect([rivalsOfJobIn('expired'), rivalsOfJobIn('new')]).toEqual([['post', 'release'], []]);
});
