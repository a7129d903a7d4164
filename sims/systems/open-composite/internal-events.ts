/**
 * Collects the internal events of a composite for `model.ts`: the delivery of a waiting message, each possible outcome of an access to the log, and
 * the faults. Each event has a type that begins with `$`, which `party.ts` or `log-party.ts` handles. Failure files store the events' names, and
 * seeded runs depend on their order.
 *
 * In a `$deliver`, `hearing` is an index among the events as which the message may arrive, of which the first is the usual one. `$alone` lets an
 * abandoned write take effect, and `$go on` takes an access to its next stage. A party's `group` is the kind of its child, such as `preparing`.
 */
import { eventKey } from '../../../model/machine/setup.ts';
import type { ChildGroup, CompositeMessage, LogAccess } from '../../../model/outputs.ts';
import type { InternalEvent, ModelFault, PartyEvent, StateCondition } from '../../../model/system/model.ts';
import type { AccessOutcome, Assembly, LogCaller, LogEvent, SpontaneousEvent } from '../../model-checker/assembly.ts';
import type { Inbox } from './inbox.ts';
import type { AbandonedWrite } from './log-party.ts';
import { LOG, type PartyWiring } from './party-wiring.ts';

/** The name that `--allow` has for the fault behind each unusual outcome of an access. */
const FAULT_OF: Readonly<Record<Exclude<AccessOutcome, 'answered'>, string>> = {
  unreachable: 'unreachable',
  'reply lost': 'reply-loss',
  'reply to a change lost': 'reply-loss',
  'refused without value': 'reply-loss',
};

/** Names the fault behind an unusual way for a child to take a message, such as refusing a prepare. */
const faultOfArrival = ({ act, verification }: PartyEvent): string =>
  act === 'refused'
    ? 'refusal'
    : act === 'at_once'
      ? 'at-once'
      : verification === 'EF-081'
        ? 'store-down'
        : 'wrong presentation';

const accessText = (access: LogAccess): string => (access.operation === 'read' ? 'read' : `CAS ${access.value}`);

type Rules = Pick<Assembly, 'budgets' | 'loss' | 'eventsAtLog' | 'outcomes'>;

export interface Times {
  /** `soon` is the delay of an event that has none of its own, and `outage` how long a party or the log stays down. Both are in ms. */
  readonly soon: number;
  readonly outage: number;
}

export class CompositeEvents {
  readonly all: InternalEvent[] = [];
  readonly faults: ModelFault[] = [];
  private readonly assembly: Rules;
  private readonly times: Times;
  private readonly conditions: readonly [unless: StateCondition, when: StateCondition];

  /** `isEnough` says whether enough children have promised. That is the only fact on which an access or an event may depend. */
  constructor(assembly: Rules, times: Times, isEnough: StateCondition) {
    this.assembly = assembly;
    this.times = times;
    this.conditions = [(world) => !isEnough(world), isEnough];
  }

  /** Adds one event. If it is a `fault`, it uses the assembly's budget of that name, if there is one. */
  add(
    party: string,
    name: string,
    what: object,
    more: { fault?: string | undefined; when?: StateCondition | undefined; after?: number } = {},
  ): void {
    const { fault, when, after = this.times.soon } = more;
    const times = fault === undefined ? undefined : this.assembly.budgets[fault];
    if (fault !== undefined && !this.faults.some((each) => each.name === fault))
      this.faults.push({ name: fault, ...(times !== undefined && { times }) });
    const place = this.faults.findIndex((each) => each.name === fault);
    this.all.push({
      party,
      name,
      what: what as PartyEvent,
      after,
      ...(place >= 0 && { fault: place }),
      ...(when && { when }),
    });
  }

  /** Adds a delivery for each event as which a message may arrive, and the message's loss. In a seeded run, the network delivers the ordinary ones. */
  deliveries(party: string, inbox: Inbox, mode: PartyWiring['mode']): void {
    for (const [message, sent] of inbox.messages.entries()) {
      const arrivals = inbox.arrivalEventsOf(sent as CompositeMessage, false);
      if (mode === 'run' && arrivals.length === 1) continue;
      for (const [hearing, event] of arrivals.entries()) {
        const fault = hearing === 0 ? undefined : faultOfArrival(event as PartyEvent);
        this.add(party, `deliver ${eventKey(event)}`, { type: '$deliver', message, hearing }, { fault });
      }
      const { loss } = this.assembly;
      if (loss !== undefined && mode !== 'run')
        this.add(party, `lose ${eventKey(sent)}`, { type: '$lose', message }, { fault: loss });
    }
  }

  /** Adds an event for each access, each outcome, and each event (`way`) as which the log may see that access. */
  accesses(party: string, caller: LogCaller, accesses: readonly LogAccess[]): void {
    const { eventsAtLog, outcomes } = this.assembly;
    for (const access of accesses) {
      const [usual] = outcomes(caller, access);
      for (const outcome of outcomes(caller, access))
        for (const [way, each] of eventsAtLog(access, caller, false).entries()) {
          if (
            (outcome === 'unreachable' && way > 0) ||
            (outcome === 'refused without value' && access.operation === 'read')
          )
            continue;
          const isReplica = each.event.type.endsWith('.replica');
          const fault =
            outcome !== usual && outcome !== 'answered' ? FAULT_OF[outcome] : isReplica ? 'replica' : undefined;
          const name = `${accessText(access)}${'guarded' in access ? ' with EH_C' : ''} as ${each.event.type}: ${outcome}`;
          const when = outcome === 'unreachable' ? undefined : this.conditionOf(each);
          this.add(party, name, { type: '$access', access, outcome, way }, { fault, when });
        }
    }
    if (accesses.length > 0) this.add(party, 'its access to the log goes on', { type: '$go on' });
  }

  /** Adds the events by which a CAS takes effect after its caller has stopped waiting. */
  abandonedWrites(kind: LogCaller, accesses: readonly LogAccess[]): void {
    for (const access of accesses.filter(({ operation }) => operation === 'cas'))
      for (const stage of ['request', 'write'] as const)
        for (const [way, each] of this.assembly.eventsAtLog(access, kind, false).entries()) {
          if (stage === 'write' && way > 0) continue;
          const stray: AbandonedWrite = { access, stage, kind };
          const name = `the ${stage} ${each.event.type} of a ${kind} that has stopped waiting takes effect`;
          this.add(
            LOG,
            name,
            { type: '$alone', stray, way },
            { when: stage === 'write' ? undefined : this.conditionOf(each) },
          );
        }
  }

  /** Adds a spontaneous event of the assembly at each of `parties`. For the operator, `parties` are the children that its act can be about. */
  spontaneous(
    each: SpontaneousEvent,
    parties: readonly { readonly id: string; readonly group?: ChildGroup }[],
    timing: { readonly when?: StateCondition; readonly after?: number } = {},
  ): void {
    const { name, at, event, eventOnceRevoked, effect, budget: fault, of } = each;
    const what = { ...(event && { event }), ...(eventOnceRevoked && { eventOnceRevoked }), ...(effect && { effect }) };
    const isBack = effect === 'restart' || effect === 'log up';
    const more = { fault, when: this.conditionOf(each), ...(isBack && { after: this.times.outage }), ...timing };
    if (at === 'log' || effect === 'revoke composite') this.add(LOG, name, { type: '$happen', what }, more);
    else
      for (const { id, group } of parties) {
        if (of !== undefined && group !== undefined && !of.includes(group)) continue;
        if (at === 'operator') this.add('operator', `${name}, about ${id}`, { type: '$happen', what, about: id }, more);
        else this.add(id, name, { type: '$happen', what }, more);
      }
  }

  private conditionOf({ when, unless }: Pick<LogEvent, 'when' | 'unless'>): StateCondition | undefined {
    return (when ?? unless) === undefined ? undefined : this.conditions[when === undefined ? 0 : 1];
  }
}
