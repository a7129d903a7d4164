import { describe, expect, it } from 'vitest';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { missingText, type QueuedCampaign, queueJson, queueText } from '../../../reports/text/queued.ts';

const DONE: QueuedCampaign = {
  name: 'campaign-0a1b2c3d4e',
  release: '0.1.0',
  blocks: 10,
  done: 10,
  doing: 0,
  waiting: 0,
  failed: 0,
  again: 0,
  errors: [],
};
const STUCK: QueuedCampaign = {
  ...DONE,
  done: 4,
  doing: 1,
  waiting: 2,
  failed: 2,
  again: 1,
  errors: [
    { from: 4000, attempts: 5, error: 'the disk\nis full' },
    { from: 6000, attempts: 5, error: null },
  ],
};

describe('a queue', () => {
  it('says of each campaign what is missing and why', () => {
    const workers = [{ host: 'one', process: 7, threads: 8, release: '0.1.0' }];
    expect(queueText({ campaigns: [DONE, STUCK], workers }, NO_COLOURS)).toMatchInlineSnapshot(`
      "campaign-0a1b2c3d4e: 10 of 10 blocks done, release 0.1.0
        next      finality campaign collect campaign-0a1b2c3d4e
      campaign-0a1b2c3d4e: 4 of 10 blocks done, release 0.1.0
        missing   1 being done, 2 waiting, 2 given up, 1 lost
                  from run 4000 on, 5 attempts: the disk\\u{a}is full
                  from run 6000 on, 5 attempts: its worker died
                  enqueue it again with --retry once the reason is gone
                  enqueue it again: only what is missing is added
        twice     1 blocks: a worker that was cut off went on

      workers   one, process 7, 8 threads, release 0.1.0"
    `);
    expect(queueText({ campaigns: [], workers: [] }, NO_COLOURS)).toMatchInlineSnapshot(`
      "no campaign is in this database

      workers   none is at work"
    `);
  });

  it('misses nothing only where every block is done', () => {
    expect(missingText(DONE)).toEqual([]);
    expect(missingText({ ...DONE, done: 9 })[0]).toContain('1 lost');
    expect(JSON.parse(queueJson({ campaigns: [STUCK], workers: [] })).campaigns[0]).toMatchObject({ lost: 1 });
  });
});
