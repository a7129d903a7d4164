/** The steps of a model by their meaning, each with a number and a name. */
import { eventText, sealed } from '../../../model/system/data.ts';
import { Memo } from '../../../properties/int-tables.ts';
import { sidesText } from './narration.ts';
import { Numbered, type Tables } from './tables.ts';

const KINDS = ['deliver', 'repeat', 'lose', 'timer', 'happening', 'restart', 'partition', 'torn', 'late'] as const;
type Kind = (typeof KINDS)[number];

/** A step by its meaning, whatever the state. Saved schedules keep its name, and fairness is owed to it. */
export interface Step {
  readonly number: number;
  readonly kind: Kind;
  /** The message, timer, happening, party or claim; of a partition the parties that are apart, or 0 if it heals. */
  readonly what: number;
  readonly party: number;
  readonly name: string;
  /** It never has to happen. */
  readonly isFault: boolean;
  /** Of `torn`: the step inside which the party crashes. */
  readonly base?: Step;
  /** It is a timer only so that a crash can fall inside the start of its party. `timely` does not hold it back. */
  readonly isStart?: boolean;
  /** As in `Happening`. */
  readonly ends?: string | undefined;
}

export class Steps {
  private readonly tables: Tables;
  private readonly numbered = new Numbered<Step>();
  private readonly known = new Memo<Step>();

  constructor(tables: Tables) {
    this.tables = tables;
  }

  at(number: number): Step {
    return this.numbered.at(number);
  }

  of(kind: Kind, what: number, party: number): Step {
    return this.known.of(KINDS.indexOf(kind), what, 0, () => {
      const isFault =
        kind === 'happening'
          ? this.tables.model.happenings[what]?.fault !== undefined
          : kind === 'lose' || kind === 'repeat' || (kind === 'partition' && what !== 0);
      const ends = kind === 'happening' ? this.tables.model.happenings[what]?.ends : undefined;
      const { events, timers } = this.tables;
      const isStart = kind === 'timer' && events.at(timers.at(what).event).type === 'xstate.init';
      const step = {
        number: this.numbered.all.length,
        kind,
        what,
        party,
        name: this.nameOf(kind, what),
        isFault,
        ends,
        isStart,
      };
      return this.numbered.at(this.numbered.number(`${kind} ${what}`, () => step));
    });
  }

  /** A crash or stop inside a step. `index` tells apart what it may leave. */
  torn(base: Step, fault: string, index: number): Step {
    const name = `${base.name}, and a ${fault} inside it (${index + 1})`;
    const number = this.numbered.all.length;
    const step: Step = { number, kind: 'torn', what: index, party: base.party, name, isFault: true, base };
    return this.at(this.numbered.number(`${base.number} ${name}`, () => step));
  }

  /** The name that a step has if the order of Sets and keys does not count. */
  sortedName({ kind, what, name }: Step): string {
    const { events, messages } = this.tables;
    if (kind !== 'deliver' && kind !== 'repeat' && kind !== 'lose') return name;
    const event = events.at(messages.at(what).event);
    return name.replace(eventText(event), () => eventText(sealed(event)));
  }

  private nameOf(kind: Kind, what: number): string {
    const { tables } = this;
    if (kind === 'partition') return what === 0 ? 'the partition heals' : `partition: ${sidesText(tables, what)}`;
    if (kind === 'late') return `the deadline of ${tables.model.claims[what]?.id} passes`;
    if (kind === 'restart') return `restart: ${tables.idOf(what)}`;
    if (kind === 'timer')
      return `timer ${tables.timers.at(what).name} fires at ${tables.idOf(tables.timers.at(what).party)}`;
    if (kind === 'happening') return `${tables.model.happenings[what]?.name}: ${tables.model.happenings[what]?.party}`;
    const { from, to, event } = tables.messages.at(what);
    const verb = kind === 'repeat' ? 'deliver a copy of' : kind;
    return `${verb} ${eventText(tables.events.at(event))} from ${tables.idOf(from)} to ${tables.idOf(to)}`;
  }
}
