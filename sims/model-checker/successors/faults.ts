/**
 * Effects of faults on a party before its machine receives an event: crashes, restarts, stops, revocations, outages of
 * the log.
 */
import type { Spontaneous } from '../assembly.ts';
import type { Side } from '../observer.ts';
import { headOf, type PartialStep, withHead, withPart, withTuple, withWhole } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

export function suffers(reactions: Reactions, at: PartialStep, side: Side, { effect }: Spontaneous): PartialStep {
  if (effect === undefined) return at;
  switch (effect) {
    case 'start':
      return withHead(at, headOf(side), { started: true });
    case 'crash': {
      const idle = reactions.accesses.abandons(at, side);
      const stopped = { down: true, timers: 0 };
      const down = side === 1 ? withTuple(idle, stopped) : withHead(idle, headOf(side), stopped);
      return reactions.say(down, side === 1, (observer) => observer.crashed(reactions.sideSeen(side)));
    }
    case 'restart': {
      const up = side === 1 ? withTuple(at, { down: false }) : withHead(at, headOf(side), { down: false });
      return reactions.say(up, side === 1, (observer) => observer.restarted(reactions.sideSeen(side)));
    }
    case 'revoke handle':
      return engineSays(reactions, withTuple(at, { revoked: true }), true, 'revoked');
    case 'revoke composite':
      return engineSays(reactions, withPart(at, { revoked: true }), false, 'revoked');
    case 'stop':
      return engineSays(reactions, at, true, 'stopped');
    case 'log down':
      return reactions.sayToAll(withWhole(at, { logDown: true }), (observer) =>
        observer.said('engine', 0, { type: 'log.down' }, false),
      );
    case 'log up':
      return reactions.sayToAll(withWhole(at, { logDown: false }), (observer) =>
        observer.said('engine', 0, { type: 'log.up' }, false),
      );
    case 'log crash':
      return reactions.sayToAll(at, (observer) => observer.said('log', 0, { type: 'crashed' }, false));
  }
}

function engineSays(reactions: Reactions, at: PartialStep, ofChild: boolean, type: 'revoked' | 'stopped'): PartialStep {
  return reactions.say(at, ofChild, (observer) => observer.said('engine', 0, { type }, ofChild));
}
