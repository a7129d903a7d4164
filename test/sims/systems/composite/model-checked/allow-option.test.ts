/** `--allow`: one table holds names, limits and the default. */
import { describe, expect, it } from 'vitest';
import { MODEL_CHECKED_FAULTS } from '../../../../../sims/composite/faults.ts';
import {
  allowOptionHelpLines,
  allowOptionValue,
  parseAllowOption,
} from '../../../../../sims/systems/composite/model-checked/allow-option.ts';

const boundsOf = (text: string) => {
  const read = parseAllowOption(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
};
const refusalOf = (text: string) => {
  const read = parseAllowOption(text);
  return read.ok ? '' : `${read.problems[0]?.reason}; ${read.problems[0]?.remedy}`;
};

describe('--allow', () => {
  it('allows only what it names', () => {
    expect(boundsOf('coordinator-crash=2,replica,stop')).toEqual({ coordinatorCrashes: 2, replica: true, stops: 1 });
    expect(boundsOf('none')).toEqual({});
  });

  it('adds to the default if its list has "usual", and what is named counts more', () => {
    const usual = {
      coordinatorCrashes: 1,
      childCrashes: 1,
      logOutages: 1,
      lostReplies: 'all',
      refusedWithoutValue: true,
    };
    expect(boundsOf('usual')).toEqual(usual);
    expect(boundsOf('coordinator-crash=0,usual,stop')).toEqual({ ...usual, coordinatorCrashes: 0, stops: 1 });
  });

  it.each(MODEL_CHECKED_FAULTS.map(({ name }) => name))('reads what it writes of %s', (name) => {
    expect(boundsOf(allowOptionValue(boundsOf(name)))).toEqual(boundsOf(name));
    expect(allowOptionHelpLines().some((line) => line.trim().startsWith(name))).toBe(true);
  });

  it('names everything that there is if a name is wrong', () => {
    for (const { name } of MODEL_CHECKED_FAULTS) expect(refusalOf('meteor=1')).toContain(name);
  });

  it.each([
    ['stop=16', 'stop=16 is not possible; use stop=N, with N from 0 to 15'],
    ['stop=1=1', 'stop=1=1 is not possible; use stop=N, with N from 0 to 15'],
    ['replica=2', 'replica=2 is not possible; use replica, or replica=0'],
    ['reply-loss=some', 'reply-loss=some is not possible; use reply-loss=none, reply-loss=writes, reply-loss=all'],
    ['stop,stop=2', 'stop is named twice; leave one of them out'],
  ])('refuses %s with what is possible', (text, refusal) => {
    expect(refusalOf(text)).toBe(refusal);
  });

  it('says of a fault that only `sim --faults` takes why it has no limit here', () => {
    expect(refusalOf('clock')).toMatch(/^"clock" is only for finality sim: in an exploration, a timer may always fire/);
  });
});
