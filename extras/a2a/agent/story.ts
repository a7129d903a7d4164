/** What happened in a case, in the order in which the harness saw it: as lines, and as a timeline. */
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';

const PARTIES = ['delegator', 'agent', 'world'] as const;
type Party = (typeof PARTIES)[number];

interface Told {
  readonly at: number;
  readonly party: Party;
  readonly kind: TimelineEvent['kind'];
  readonly text: string;
  readonly cause: number | undefined;
  readonly isWrong: boolean;
}

export class Story {
  private readonly told: Told[] = [];
  private readonly now: () => number;

  constructor(now: () => number) {
    this.now = now;
  }

  /** Returns its number, as the cause of what follows from it. */
  tell(party: Party, text: string, kind: TimelineEvent['kind'] = 'message', cause?: number): number {
    return this.told.push({ at: this.now(), party, kind, text, cause, isWrong: false }) - 1;
  }

  /** What the agent should not have done. */
  blame(text: string): void {
    this.told.push({ at: this.now(), party: 'agent', kind: 'fault', text, cause: undefined, isWrong: true });
  }

  /** What stands although the agent has broken nothing. */
  warn(text: string): void {
    this.told.push({ at: this.now(), party: 'world', kind: 'effect', text, cause: undefined, isWrong: true });
  }

  lines(): readonly ScheduleStep[] {
    return this.told.map(({ at, party, text, cause, isWrong }) => {
      const origin = cause === undefined ? undefined : this.told[cause]?.party;
      const to = origin === undefined || origin === party ? null : origin;
      return { text: `at ${at} ms ${party} ${text}`, from: party, to, ...(isWrong ? { isWrong: true as const } : {}) };
    });
  }

  timeline(): Timeline {
    const present = PARTIES.filter((party) => party !== 'world' || this.told.some((each) => each.party === party));
    const wrong = this.told.findIndex(({ isWrong }) => isWrong);
    return {
      clock: 'ms',
      parties: present.map((name) => ({ name, role: name === 'agent' ? 'organization' : name })),
      properties: [],
      events: this.told.map(({ at, party, kind, text, cause, isWrong }, seq) => ({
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
