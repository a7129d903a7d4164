/**
 * A recorded trace often does not say which observation has caused which, and a sequence diagram needs that for its arrows. This file fills
 * in the `cause` of an observation, which is the `seq` of the observation that led to it. It adds only obvious causes: a message that
 * arrives was sent, and an answer of the log was asked for. Of several messages that are alike, the latest counts.
 */
import { childOf, type Observation } from '../model/observation.ts';

/** `trace` must be in order. A cause that the trace already states stays as it is. */
export function withCauses(trace: readonly Observation[]): readonly Observation[] {
  const latest = new Map<string, number>();
  return trace.map((each) => {
    const received = receivedBy(each);
    const cause = received === undefined ? undefined : latest.get(`${each.composite} ${received}`);
    const sent = sentBy(each);
    if (sent !== undefined) latest.set(`${each.composite} ${sent}`, each.seq);
    return each.cause !== undefined || cause === undefined ? each : { ...each, cause };
  });
}

/**
 * Names the message that a party sends in this observation. `evidence` is an agent's signed statement, and an `inverse` undoes a step of a saga.
 * `receivedBy` must give the same name to the arrival of that message.
 */
function sentBy(observation: Observation): string | undefined {
  const about = childOf(observation) ?? '';
  switch (observation.type) {
    case 'prepare.sent':
      return `prepare ${about}`;
    case 'prepared':
      return `PREPARED ${about}`;
    case 'rejected':
      return `REJECTED ${about}`;
    case 'decision.sent':
      return `${observation.value} ${about}`;
    case 'message.sent':
      return `message ${observation.message} ${about}`;
    case 'log.invoked':
      return `${observation.operation} ${observation.party}`;
    case 'compensation.issued':
      return `compensation ${observation.attempt} ${about}`;
    case 'compensation.posted':
      return `compensated ${observation.attempt} ${about}`;
    case 'task.status':
      return `status ${observation.status}`;
    case 'cancel.sent':
      return 'cancel';
    case 'compensation.requested':
      return `request ${observation.key}`;
    case 'evidence.sent':
      return `${observation.evidence} ${observation.says}`;
    case 'step.called':
      return `step ${about}`;
    case 'inverse.called':
      return `inverse ${about}`;
    default:
      return undefined;
  }
}

function receivedBy(observation: Observation): string | undefined {
  const about = childOf(observation) ?? '';
  switch (observation.type) {
    case 'prepare.received':
      return `prepare ${about}`;
    case 'vote.received':
      return `${observation.vote} ${about}`;
    case 'decision.received':
      return observation.foreign === true ? undefined : `${observation.value} ${about}`;
    case 'message.received':
      return `message ${observation.message} ${about}`;
    case 'log.answered':
      return `${observation.operation} ${observation.party}`;
    case 'compensation.posted':
      return `compensation ${observation.attempt} ${about}`;
    case 'compensation.answered':
      return `compensated ${observation.attempt} ${about}`;
    case 'status.received':
      return `status ${observation.status}`;
    case 'cancel.refused':
      return 'cancel';
    case 'evidence.sent':
      return `request ${observation.key}`;
    case 'evidence.received':
      /** Evidence with a `flaw`, such as a missing signature, is not what the organization has sent for this task. */
      return observation.flaw === undefined ? `${observation.evidence} ${observation.says}` : undefined;
    case 'step.committed':
    case 'step.answered':
      return `step ${about}`;
    case 'inverse.committed':
    case 'inverse.answered':
      return `inverse ${about}`;
    default:
      return undefined;
  }
}
