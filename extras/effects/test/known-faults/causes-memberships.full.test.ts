/** The programs of extras/effects/test/corpus/effects/causes-memberships/. */
import { expect, test } from 'vitest';
import { testEffects } from '../../../../extras/effects/library/test-effects.ts';
import { inCorpus } from '../../../../test/corpus.ts';
import { flat } from '../tested.ts';
import { CAUSES_MEMBERSHIPS } from './batches.ts';
import { replayerOf } from './replay.ts';

replayerOf(CAUSES_MEMBERSHIPS).testReplays();

test.each(['10-job-board-plans', '12-magazine-members'])(
  'webhook-late alone brings the event of %s after the next action',
  async (program) => {
    const file = inCorpus(`effects/causes-memberships/${program}/first.effects.yaml`);
    const { text } = await testEffects(file, { only: 'webhook-late', depth: 1, yesSandbox: true });
    expect(flat(text)).toMatch(/Faults followed at activate\/answer and the late webhook of/);
  },
);
