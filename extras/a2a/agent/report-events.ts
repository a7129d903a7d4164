/**
 * Collects the events of a case in the order in which the harness saw them, and renders them for the report, as lines and as a timeline. Nothing here affects a
 * verdict. The party `world` is the system in which the agent's effects happen. In a timeline, `witnesses` are the events that show the violation, and
 * `isOfAll` marks a sentence about the whole run.
 */
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';

const PARTIES = ['delegator', 'agent', 'world'] as const;
type ReportParty = (typeof PARTIES)[number];

interface ReportEvent {
  readonly at: number;
  readonly party: ReportParty;
  readonly kind: TimelineEvent['kind'];
  readonly text: string;
  readonly cause: number | undefined;
  readonly isWrong: boolean;
}

export class ReportEvents {
  private readonly entries: ReportEvent[] = [];
  private readonly now: () => number;

  constructor(now: () => number) {
    this.now = now;
  }

  /** Adds an event, and returns its index, which a later event can name as its `cause`. */
  addEvent(party: ReportParty, text: string, kind: TimelineEvent['kind'] = 'message', cause?: number): number {
    return this.entries.push({ at: this.now(), party, kind, text, cause, isWrong: false }) - 1;
  }

  /** Adds an event that is the agent's violation. */
  addViolation(text: string): void {
    this.entries.push({ at: this.now(), party: 'agent', kind: 'fault', text, cause: undefined, isWrong: true });
  }

  /** Adds a highlighted event for an effect that remains although the agent has violated no rule. */
  warn(text: string): void {
    this.entries.push({ at: this.now(), party: 'world', kind: 'effect', text, cause: undefined, isWrong: true });
  }

  lines(): readonly ScheduleStep[] {
    return this.entries.map(({ at, party, text, cause, isWrong }) => {
      const origin = cause === undefined ? undefined : this.entries[cause]?.party;
      const to = origin === undefined || origin === party ? null : origin;
      return { text: `at ${at} ms ${party} ${text}`, from: party, to, ...(isWrong ? { isWrong: true as const } : {}) };
    });
  }

  timeline(): Timeline {
    const present = PARTIES.filter((party) => party !== 'world' || this.entries.some((each) => each.party === party));
    const wrong = this.entries.findIndex(({ isWrong }) => isWrong);
    return {
      clock: 'ms',
      parties: present.map((name) => ({ name, role: name === 'agent' ? 'organization' : name })),
      properties: [],
      events: this.entries.map(({ at, party, kind, text, cause, isWrong }, seq) => ({
        seq,
        at,
        party: present.indexOf(party),
        kind,
        text,
        ...(cause === undefined ? {} : { cause }),
        ...(cause !== undefined && party === 'agent' && { reply: 'arrives' as const }),
        ...(isWrong && party === 'agent' && { isOfAll: true as const }),
      })),
      omitted: 0,
      witnesses: wrong < 0 ? [] : [wrong],
      charts: [],
    };
  }
}
