/**
 * Shortens the printed run of a draft that implements its log with added roles, such as replicas. Each access to the log is then several messages between a
 * client and those roles. The caller's own step shows the result, so only the messages that change a role are kept.
 * `stepped` is the observation of one step of an added role, and `seq` is an observation's index in the trace.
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

export function withClientTrafficCollapsed(timeline: Timeline, trace: readonly Observation[]): Timeline {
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
