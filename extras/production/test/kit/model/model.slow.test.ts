/** The kit in drawn stories, judged by the draft's monitors. Each mutant takes one safeguard out. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { KitClock, MACHINE_CLOCK } from '../../../../../conformance/kit/sink/clock.ts';
import { EffectPoster } from '../../../../../conformance/kit/sink/effects.ts';
import { Handles } from '../../../../../conformance/kit/sink/handles.ts';
import { KitJournal } from '../../../../../conformance/kit/sink/journal.ts';
import { Kit } from '../../../../../conformance/kit/sink/kit.ts';
import { LogClient } from '../../../../../conformance/kit/sink/log-client.ts';
import { JournalLosses } from '../../../../../conformance/kit/sink/losses.ts';
import { Prepare } from '../../../../../conformance/kit/sink/prepare.ts';
import { UnconfirmedPostAlerts } from '../../../../../conformance/kit/sink/unposted.ts';
import { checkWithoutThrowing } from '../../../../../runs/fast-check/details.ts';
import { byLevel } from '../../../../../test/level.ts';
import { IS_SEARCH, sizeOf } from '../../../../../test/search.ts';
import { play, START } from './play.ts';
import { type Story, stories } from './stories.ts';
import { MONITORS } from './trip.ts';
import { World } from './world.ts';

/** By mutant: a story that the search has found and shrunk. It is tried first, except in `.ci/search`. */
const KILLS: Readonly<Record<string, Story>> = JSON.parse(readFileSync(new URL('kills.json', import.meta.url), 'utf8'));
const LONG = { timeout: 900_000 };
afterEach(() => void vi.restoreAllMocks());

test('no story violates a monitor, and each monitor is exercised', LONG, async () => {
  const exercised = new Set<string>();
  const law = fc.property(stories, async (story) => {
    for (const id of await play(story)) exercised.add(id);
  });
  await fc.assert(law, { numRuns: byLevel({ run: 500, full: sizeOf({ sample: 2_000, whole: 20_000 }) }) });
  expect(exercised).toEqual(new Set(MONITORS.map(({ id }) => id)));
});

const { spyOn } = vi;
const { wasRevokedMeanwhile } = Prepare.prototype;

function askIdentityOnce(this: World): () => string {
  const opened = String(this.logs.indexOf(this.log));
  return () => opened;
}

function overlookGeneration(this: Prepare, ...[entry]: Parameters<typeof wasRevokedMeanwhile>): boolean {
  return wasRevokedMeanwhile.call(this, entry, this.sink.handles.generation);
}

function countFromStart(): void {
  const { at } = MACHINE_CLOCK;
  const now = () => START + performance.now();
  spyOn(MACHINE_CLOCK, 'now').mockImplementation(now);
  spyOn(MACHINE_CLOCK, 'at').mockImplementation((time, fire) => at(time - now() + Date.now(), fire));
}

test.each<[string, string, () => unknown]>([
  [
    'has a store that proves its identity only when it is opened',
    'T1',
    () => spyOn(World.prototype, 'identity').mockImplementation(askIdentityOnce),
  ],
  ['obeys another log after a restart', 'I2', () => spyOn(LogClient.prototype, 'isSameRegister').mockReturnValue(true)],
  [
    'is silent about a post that stays open',
    'TB',
    () => spyOn(UnconfirmedPostAlerts.prototype, 'watch').mockReturnValue(),
  ],
  ['takes one handleId for two children', 'RCPT', () => spyOn(KitJournal.prototype, 'claim').mockReturnValue(true)],
  ['overlooks a revoked handle', 'CUR', () => spyOn(Handles.prototype, 'isRevoked').mockReturnValue(false)],
  [
    'overlooks a new generation during the reserve',
    'CUR',
    () => spyOn(Prepare.prototype, 'wasRevokedMeanwhile').mockImplementation(overlookGeneration),
  ],
  [
    'overlooks an expiry during the reserve',
    'CUR',
    () => spyOn(Prepare.prototype, 'hasExpiredSince').mockReturnValue(false),
  ],
  [
    'rejects a child that its journal has lost',
    'RCPT',
    () => spyOn(JournalLosses.prototype, 'throwInDoubt').mockResolvedValue({ decision: 'REJECTED' } as never),
  ],
  [
    'overlooks a sign of loss',
    'DUP',
    () => spyOn(JournalLosses.prototype, 'areSuspected', 'get').mockReturnValue(false),
  ],
  ['names a reservation twice after a loss', 'I2', () => spyOn(JournalLosses.prototype, 'salt').mockReturnValue('')],
  ['does not notice that the clock is set', 'CUR', countFromStart],
  [
    'lets a clock that is set back put off a promise',
    'T2',
    () => spyOn(KitClock.prototype, 'endOfWait').mockImplementation((time) => time),
  ],
  [
    'lets a clock that is set back put off a retry',
    'T2',
    () => spyOn(KitClock.prototype, 'dueTime').mockImplementation((time) => time),
  ],
  [
    'posts again without a look',
    'DUP',
    () => spyOn(EffectPoster.prototype, 'findEarlier').mockResolvedValue(undefined),
  ],
  ['takes up no work after a crash', 'T2', () => spyOn(Kit.prototype, 'resume').mockResolvedValue(undefined)],
])('a kit that %s violates %s', LONG, async (name, monitor, mutate) => {
  mutate();
  const isOther = ({ message }: Error) => !message.split(' ', 1)[0]?.split(',').includes(monitor);
  const law = fc.property(stories, (story) => play(story).then(() => true, isOther));
  const known = IS_SEARCH ? undefined : KILLS[name];
  const examples: [Story][] = known === undefined ? [] : [[known]];
  const { counterexample } = await checkWithoutThrowing(law, { examples, numRuns: 20_000, endOnFailure: true });
  expect(counterexample).toHaveLength(1);
  vi.restoreAllMocks();
  for (const story of counterexample ?? []) await play(story);
});
