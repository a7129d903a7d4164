/**
 * In a draft whose log is made of roles, each access is several messages between a client and those roles. The caller's own step says
 * what the access has returned, so a printed run keeps only the messages that change a role.
 */

import { LOG_CLIENT } from '../../../model/composite/generic-part.ts';
import type { Observation } from '../../../model/observation.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';

const isClient = (party: string | undefined): boolean => party?.startsWith(`${LOG_CLIENT} `) === true;

/** The steps of a composite's added roles that the other draft need not have: their start, and their traffic with a client. */
export function clientTrafficIn(trace: readonly Observation[]): ReadonlyMap<number, Observation & { type: 'stepped' }> {
  const steps = trace.filter((each) => each.type === 'stepped');
  const isOfComposite = steps.length < trace.length;
  const traffic = steps.filter(({ step, party, from }) => step === 'start' || isClient(party) || isClient(from));
  return new Map(isOfComposite ? traffic.map((each) => [each.seq, each]) : []);
}

/** A step reads `receives OFFER from logClient 1: value = "ABORT"; sends HOLDS to logClient 1`, and may lack either half after the colon. */
const ANSWER_TO_CLIENT = new RegExp(`[:;] sends [^;]* to ${LOG_CLIENT} \\d+$`);
const ONLY_RECEIVES = new RegExp(` from ${LOG_CLIENT} \\d+$`);

export function withFoldedTraffic(timeline: Timeline, trace: readonly Observation[]): Timeline {
  const traffic = clientTrafficIn(trace);
  const events = timeline.events.map((event) => {
    const observation = traffic.get(event.seq);
    if (observation === undefined) return event;
    const text = event.text.replace(ANSWER_TO_CLIENT, '');
    const changesRole = isClient(observation.from) && !ONLY_RECEIVES.test(text);
    return changesRole ? { ...event, text } : { ...event, isDetail: true as const };
  });
  return { ...timeline, events };
}
