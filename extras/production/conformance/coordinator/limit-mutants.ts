/**
 * Defines the mutants of the reference coordinator that limit-cases.ts must catch: each has one bug that shows only with volume, time or repetition. `ticks`
 * is a correct but unusual variant, which the suite must pass.
 *
 * `wrap(object, name, replacement)` replaces a method, and hands the original to the replacement. `counter()` counts the calls for each key. A `Join` is the
 * coordinator's stored record of one composite. `ask` is one call to a sink, and `ports` are the coordinator's store, clock and calls. Users name these
 * mutants, so the names stay.
 */

import { counter, type Mutant, mutant, variant, wrap } from '../../../../conformance/harness/mutant.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import type { Coordinator, Join } from '../../coordinator/index.ts';

const DAY_MS = 86_400_000;
const TICK_MS = 1_000;

const faulty = (does: string, apply: Mutant<Coordinator>['apply']): Mutant<Coordinator> => mutant(does, apply);
export const never = () => new Promise<never>(() => {});

/** `read` selects the records that a start finds. They are in the order in which they were first written. */
const recovers = (does: string, read: (all: (readonly [string, Join])[]) => (readonly [string, Join])[]) =>
  faulty(does, (c) => wrap(c.ports.store, 'all', (original) => read([...original()])));

/** At most `size` calls of `method` are open; the others wait. */
const pooled = (does: string, size: number, method: string) =>
  faulty(does, (c) => {
    const waiting: (() => void)[] = [];
    let free = size;
    wrap(c.ports, 'call', async (original, name, params) => {
      if (name !== method) return original(name, params);
      if (--free < 0) await new Promise<void>((go) => waiting.push(go));
      return original(name, params).finally(() => {
        free++;
        waiting.shift()?.();
      });
    });
  });

const alertsOnce = (does: string, keyOf: (join: Join) => string) =>
  faulty(does, (c) => {
    const count = counter();
    wrap(c, 'alert', (original, join, ...more) => (count(keyOf(join)) === 1 ? original(join, ...more) : undefined));
  });

const isUnnamed = (error: unknown): boolean => !Object.values(ERROR_CODES).includes(Object(error).code);

export const LIMIT_MUTANTS = {
  readsFirstPage: recovers('Reads only the first 100 records at a start.', (all) => all.slice(0, 100)),
  readsLastPage: recovers('Reads only the last 256 records at a start.', (all) => all.slice(-256)),
  resumesOnePage: recovers('Reads only 100 open composites at a start.', (all) => [
    ...all.filter(([, { isDone }]) => isDone),
    ...all.filter(([, { isDone }]) => !isDone).slice(0, 100),
  ]),
  poolsCommits: pooled('Has 20 connections for the commits of all composites.', 20, 'sink.commit'),
  poolsPrepares: pooled('Has 64 connections for the prepares of all composites.', 64, 'sink.prepare'),
  narrowTimer: faulty('Has timers that fire at once if they are longer than 2^31 ms.', ({ ports: { clock } }) =>
    wrap(clock, 'until', async (original, time) => (time - clock.now() < 2 ** 31 ? original(time) : undefined)),
  ),
  dropsLongTimer: faulty('Has timers that never fire if they are longer than 2^31 ms.', ({ ports: { clock } }) =>
    wrap(clock, 'until', (original, time) => (time - clock.now() < 2 ** 31 ? original(time) : never())),
  ),
  prunesAfterAWeek: faulty('Drops what has ended a week after its deadline.', ({ ports: { store, clock } }) =>
    wrap(store, 'all', (original) =>
      [...original()].filter(([, { isDone, composite }]) => !isDone || clock.now() < composite.deadlineAt + 7 * DAY_MS),
    ),
  ),
  alertsOncePerId: alertsOnce('Sends one alert for all composites of an id.', (join) => join.composite.compositeId),
  alertsOnlyAtSplit: faulty("Sends an alert at a split, and therefore none for a refused C'.", (c) => {
    const alert = c.alert.bind(c);
    wrap(c, 'alert', () => {});
    wrap(c, 'compensate', (original, join, posted) => {
      alert(join, 'EF-047', 'a split');
      return original(join, posted);
    });
  }),
  sharesAttempts: faulty("Numbers the attempts at C' through all children of a composite.", (c) => {
    const count = counter();
    wrap(c, 'reverse', (original, join, child) => original(join, child, count(c.keyOf(join.composite))));
  }),
  keysByDigest: faulty('Names a composite by its digest alone.', (c) =>
    wrap(c, 'keyOf', (_, { compositeDigest }) => compositeDigest),
  ),
  doneBeforeOptional: faulty('Does not go on with an EFFECTUATED composite after a restart.', (c) =>
    wrap(c, 'save', (original, join) =>
      original({ ...join, isDone: join.isDone || join.outcome.state === 'EFFECTUATED' }),
    ),
  ),
  optionalOnce: faulty('Does not repeat the commit of an optional child after an error.', (c) =>
    wrap(c, 'attemptOptional', async (_, join) => {
      const optional = join.composite.children.filter(({ required }) => !required);
      await Promise.allSettled(optional.map((child) => c.ask('sink.commit', join, child)));
    }),
  ),
  abortsHundredTimes: faulty('Gives up the abort of a child after 100 tries.', (c) => {
    const count = counter();
    wrap(c, 'ask', (original, method, join, child) =>
      method === 'sink.abort' && count(child.handle.handleId) > 100 ? never() : original(method, join, child),
    );
  }),
  parksForGood: faulty('Marks a composite after 50 failed commits, and does not resume a marked one.', (c) => {
    const count = counter();
    wrap(c, 'ask', (original, method, join, child) => {
      if (method === 'sink.commit' && count(child.handle.handleId) === 50) c.save({ ...join, isDone: true });
      return original(method, join, child);
    });
  }),
  oddErrorIsRefusal: faulty('Takes an error of a commit that it does not know for CANNOT_POST.', (c) =>
    wrap(c, 'ask', (original, method, ...more) =>
      original(method, ...more).catch((error: unknown) =>
        method === 'sink.commit' && 'code' in Object(error) && isUnnamed(error)
          ? { decision: 'CANNOT_POST' }
          : Promise.reject(error),
      ),
    ),
  ),
  lastErrorCounts: faulty('Sends no abort to a child whose last prepare was not reachable.', (c) => {
    const unreached = new Set<string>();
    wrap(c, 'ask', async (original, method, join, child) => {
      const { handleId } = child.handle;
      if (method === 'sink.abort' && unreached.has(handleId)) return { decision: 'NEVER_PREPARED' };
      unreached.delete(handleId);
      return original(method, join, child).catch((error: unknown) => {
        if (method === 'sink.prepare' && Object(error).code === ERROR_CODES.definite) unreached.add(handleId);
        throw error;
      });
    });
  }),
  ticks: variant<Coordinator>(
    "Calls sinks and gets C' only on a tick of a second, and tries a refused C' five times.",
    (c) => {
      const { clock } = c.ports;
      const tick = () => clock.until(clock.now() + TICK_MS - (clock.now() % TICK_MS));
      wrap(c.ports, 'call', (original, method, params) =>
        method === 'ped.check' || method === 'sink.prepare'
          ? original(method, params)
          : tick().then(() => original(method, params)),
      );
      wrap(c, 'reverse', async (original, join, child) => {
        for (let attempt = 1; attempt <= 5; attempt++) {
          if (await original(join, child, attempt)) return true;
          c.report(join, 'UNKNOWN', { reasonCode: 'EF-047' });
          c.alert(join, 'COMPENSATION_FAILED', `attempt ${attempt} was refused`);
          await tick();
        }
        return false;
      });
    },
  ),
} as const;
