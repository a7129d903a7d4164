/**
 * Matches each message that a party has received to the earliest step in the sender's log that can have sent it. Messages have no ids, so they are
 * matched by their contents, under the model's rules for order and duplicates. A message without a send is a violation only if the sender's log is
 * known to be complete.
 *
 * A role with `atomic: false` may crash inside a step, and `durable` lists what survives a crash, where `$state` stands for the machine's state. A
 * network that `repeats` duplicates messages, and one that `redelivers` may deliver any earlier message again.
 */
import { Chart } from '../../../../model/system/chart.ts';
import { maySendAfter } from '../../../../model/system/compiler/further-sends.ts';
import { eventText } from '../../../../model/system/data.ts';
import type { RoleDefinition, SystemDefinition } from '../../../../model/system/definition.ts';
import type { PartyEvent } from '../../../../model/system/model.ts';
import { comparedText } from '../json-form.ts';
import { type Histories, type HistoryEntry, logPositionText, type PartyHistory } from './histories.ts';

export interface Send {
  readonly sender: PartyHistory;
  /** `step` is the index among the sender's entries, and `position` the index among the messages of the link. */
  readonly step: number;
  readonly position: number;
  /** True if no equal message can have been sent before this one. */
  readonly isFirst: boolean;
}

/** The messages from one party to another. */
interface Link {
  /** The sends, grouped by the text of their message. The sends before `next` are used up. */
  readonly equal: Map<string, { readonly sends: Send[]; next: number }>;
  length: number;
  /** The position of the last message that has arrived, or -1. */
  arrived: number;
}

export const receivedMessageText = (entry: HistoryEntry): string =>
  `${entry.history.seat.id} takes ${eventText(entry.event as PartyEvent)} from ${entry.event?.from} (${logPositionText(entry)})`;

export const missingLogText = ({ startedMoreThanOnce: repeated }: Histories, id: string): string =>
  repeated.has(id) ? `${id} starts more than once, so the logs are not those of one run` : `there is no log of ${id}`;

export class Causes {
  /** For each received message, its send, or a text that says why that is not known. A message that was never sent is absent. */
  readonly of = new Map<HistoryEntry, Send | string>();
  /** The first message that the complete log of its sender lacks. */
  neverSent: HistoryEntry | undefined;
  /** The first message that has arrived again or out of order, although the network of the model does not do that. */
  misdelivered: HistoryEntry | undefined;
  private readonly system: SystemDefinition;
  private readonly links = new Map<string, Link>();
  private readonly complete = new Set<PartyHistory>();

  /** `isComplete` is the user's statement that no party has done more than its log shows. */
  constructor(system: SystemDefinition, histories: Histories, isComplete: boolean) {
    this.system = system;
    for (const history of histories.all.values()) {
      const role = system.roles[history.seat.role] as RoleDefinition;
      const hasCrashed = history.entries.some(({ kind }) => kind === 'crash');
      /** A crash inside a step may come after the step's messages and before its line in the log. */
      const mayLackSends = role.atomic === false && hasCrashed;
      const isAll = isComplete || !this.maySendMore(history, role, hasCrashed);
      if (isAll && history.whyTruncated === undefined && !mayLackSends) this.complete.add(history);
      this.addSendsOf(history, mayLackSends);
    }
    for (const { entries } of histories.all.values())
      for (const entry of entries) if (entry.kind === 'message') this.match(entry, histories);
  }

  /** Says whether the party could still send after its last entry, going by its chart, or because a crash could make it begin anew. */
  private maySendMore({ seat, entries, hasEnded }: PartyHistory, role: RoleDefinition, hasCrashed: boolean): boolean {
    const { machine, durable = [] } = role;
    const chart = new Chart(machine);
    const mayCrash = hasCrashed || (this.system.faults?.crash?.[seat.role] ?? 0) > 0;
    const mayBeginAnew = mayCrash && durable !== true && !durable.includes('$state');
    return mayBeginAnew || (!hasEnded && maySendAfter(chart, entries.at(-1)?.state.value));
  }

  private linkOf(from: string, to: string): Link {
    const key = JSON.stringify([from, to]);
    const link = this.links.get(key) ?? { equal: new Map(), length: 0, arrived: -1 };
    this.links.set(key, link);
    return link;
  }

  private addSendsOf(sender: PartyHistory, mayLackSends: boolean): void {
    for (const [step, { sends }] of sender.entries.entries())
      for (const { to, event } of sends) {
        const [link, text] = [this.linkOf(sender.seat.id, to), comparedText(event)];
        const equal = link.equal.get(text) ?? { sends: [], next: 0 };
        equal.sends.push({ sender, step, position: link.length++, isFirst: equal.sends.length === 0 && !mayLackSends });
        link.equal.set(text, equal);
      }
  }

  private match(entry: HistoryEntry, histories: Histories): void {
    const from = String(entry.event?.from);
    const sender = histories.all.get(from);
    if (sender === undefined) return void this.of.set(entry, missingLogText(histories, from));
    const [link, text] = [this.linkOf(from, entry.history.seat.id), comparedText(entry.event)];
    const allowed = this.nextSend(link, text);
    const [first] = link.equal.get(text)?.sends ?? [];
    if (allowed !== undefined) this.of.set(entry, allowed);
    else if (!this.complete.has(sender))
      this.of.set(
        entry,
        sender.whyTruncated ?? `${receivedMessageText(entry)}, whose log does not show that send, and may be cut`,
      );
    else if (first === undefined) this.neverSent ??= entry;
    else {
      this.of.set(entry, first);
      this.misdelivered ??= entry;
    }
  }

  /** Returns the earliest send of this message that the model's network can deliver now, and uses it up unless the network repeats. */
  private nextSend(link: Link, text: string): Send | undefined {
    const { order, repeats = false, redelivers = false } = this.system.network ?? {};
    const equal = link.equal.get(text);
    if (equal === undefined || redelivers) return equal?.sends[0];
    while (order === 'fifo' && (equal.sends[equal.next]?.position ?? Infinity) < link.arrived) equal.next++;
    const send = equal.sends[equal.next];
    if (send === undefined) return undefined;
    if (!repeats) equal.next++;
    link.arrived = send.position;
    return send;
  }
}
