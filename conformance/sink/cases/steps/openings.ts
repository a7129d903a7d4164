/** Each opening brings in a new child, and takes it to a state. The steps that follow are about that child. */

import type { Decision } from '../../../../model/names.ts';
import type { Wanted } from '../../../harness/played/issuer.ts';
import * as fault from './faults.ts';
import { not, when } from './flow.ts';
import * as log from './log.ts';
import type { FromPlayer, Player, Step, Steps } from './player.ts';
import * as send from './requests.ts';
import { Subject } from './subject.ts';
import * as time from './time.ts';

type Kind = FromPlayer<Wanted>;

/** A promise that stands while others settle, if the sink allows one that is so long. */
export const OUTLASTING = ({ trial, retryMs }: Player): Wanted =>
  trial.hasVirtualClock ? { ttlMs: Math.max(10_000, 8 * retryMs) } : {};

/** Longer than a sink may take for what it owes. */
export const LONG_TTL_MS = 2 * time.HOUR_MS;
export const LONG: Kind = ({ trial }) => (trial.hasVirtualClock ? { ttlMs: LONG_TTL_MS } : {});

/** Issues a composite, and plays the steps for each of its children. What follows is about the last one. */
export function issued(kind: Kind = {}, ...steps: Steps[]): Step {
  return (player) => {
    const { children } = player.trial.driver.issue(player.resolve(kind));
    const subjects = children.map((child) => new Subject(player, child));
    player.subjects.push(...subjects);
    player.subject = subjects.at(-1);
    return player.playFor(subjects, steps);
  };
}

/** From here on the child has another handle, with these claims changed. */
export function reissued(claims: send.Claims = {}): Step {
  return (player) => {
    player.it.child = player.anotherHandle(player.child, player.resolve(claims));
  };
}

/** Stages and prepares the child. If the sink does not promise, the case ends. */
export const promising: Step = (player) => player.prepared(player.child);

export const staged = (kind?: Kind): Step => issued(kind, send.stage);
export const promised = (kind?: Kind): Step => issued(kind, promising);

/** It has promised, and has not been told what the log holds. */
export const decided = (value: Decision | null, kind?: Kind): Steps => [promised(kind), log.holds(value)];

/** Its timer has fired, and the log is away. */
export const inHold = (value: Decision | null = null): Steps => [decided(value), log.away(), time.timer];

/** It was told of a COMMIT, and its post has met the first of these faults. */
export const posting = (...faults: Steps[]): Steps => [
  decided('COMMIT'),
  faults,
  send.commit,
  fault.strikes('world.post'),
];

/** It was told of an ABORT, and its release has met the first of these faults. */
export const releasing = (...faults: Steps[]): Steps => [
  decided('ABORT'),
  faults,
  send.abort,
  fault.strikes('world.release'),
];

/** The coordinator commits. A sink that posts in batches, or asks the log only now and then, gets its time. */
export const committing: Steps = [send.decision('COMMIT'), when(not({ answer: 'EFFECTUATED' }), time.settle)];

export const committed = (): Steps => [promised(), committing];
export const released = (): Steps => [decided('ABORT'), send.abort, time.settle];
