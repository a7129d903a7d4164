/** The steps of a report against the diary that the program keeps itself. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { layoutOf } from '../../../reports/html/figure/layout.ts';
import { seedOr, sizeOf } from '../../../test/search.ts';
import { HEAD, PROGRAMS, tester } from './tested.ts';

const { tested, written, folder } = tester();
const count = (min: number) => fc.integer({ min, max: 3 });

test('events are drawn in the order in which they happened, each in the lane of its request', async () => {
  const law = fc.property(count(1), count(0), count(0), async (held, more, ofRival) => {
    const DIARY = join(folder, `diary-${held}-${more}-${ofRival}`);
    const steps = [{ at: `one/desk POST /:n and two#${held}`, fault: 'rival' }];
    const { result, text } = await tested(
      {
        ...HEAD,
        version: 2,
        cwd: join(PROGRAMS, 'causes'),
        serve: { run: 'node diary.mjs', port: 'env:PORT', env: { DIARY } },
        services: { desk: { env: 'DESK_URL', routes: { 'POST /:n': {} } } },
        actions: { one: { call: `POST /one/${held + more}` }, two: { call: `POST /two/${ofRival}` } },
        always: { apart: { call: 'GET /overlaps' } },
        limits: { settleMs: 0, rivalMs: 10_000 },
      },
      {
        schedule: written({ format: 'composite-finality/effects-failure', version: 1, target: '', breaks: [], steps }),
      },
    );
    const timeline = result.cases.find((each) => each.timeline)?.timeline ?? expect.fail(text);
    const nameOf = (party = -1) => timeline.parties[party]?.name;
    const drawn = timeline.events.flatMap(({ party, with: other, text: words, reply }) => {
      if (nameOf(other) === 'desk') return `${nameOf(party)} calls ${words.at(-1)}`;
      if (other !== undefined) return `${nameOf(other)} begins`;
      return reply !== undefined && nameOf(party) !== 'desk' ? `${nameOf(party)} ends` : [];
    });
    expect(drawn).toEqual(readFileSync(DIARY, 'utf8').split('\n'));

    const { bars, lanes } = layoutOf(timeline, [...timeline.events.keys()]);
    const [one, two] = ['one', 'two'].map(
      (name) => bars.find(({ lane }) => nameOf(lanes[lane]) === name) ?? expect.fail(name),
    );
    expect(two?.from).toBeGreaterThan(Number(one?.from));
    expect(two?.to).toBeLessThan(Number(one?.to));
  });
  await fc.assert(law, { seed: seedOr(1), numRuns: sizeOf({ sample: 2, whole: 8 }), endOnFailure: true });
});
