/**
 * Interns the steps of a model, such as "deliver VOTE from worker 1 to head". A step is the same object in every state, so the search labels its
 * edges with step numbers, and fairness compares steps by identity. Failure files store the names, so their wording must not change.
 */
import { eventText, frozenDataCopy } from '../../model/system/data.ts';
import { Memo } from '../../properties/int-tables.ts';
import { sidesText } from './narration.ts';
import { type ModelTables, Numbered } from './tables.ts';

/** A `happening` is an internal event, `torn` is a crash inside another step, and `late` is the passing of a deadline. */
const KINDS = ['deliver', 'repeat', 'lose', 'timer', 'happening', 'restart', 'partition', 'torn', 'late'] as const;
type Kind = (typeof KINDS)[number];

export interface GenericStep {
  readonly number: number;
  readonly kind: Kind;
  /** By kind, the number of the message, timer, internal event, party or claim. For a partition, the bits of the parties that are cut off, or 0 if it heals. */
  readonly what: number;
  readonly party: number;
  readonly name: string;
  /** A fault never has to happen. */
  readonly isFault: boolean;
  /** For the kind `torn`, the step inside which the party crashes. */
  readonly interruptedStep?: GenericStep;
  /** True for a party's start, which is a timer only so that a crash can fall inside it. The option `timely` does not hold it back. */
  readonly isStart?: boolean;
  /** If the step settles a promise that a machine has invoked, this names the promise. */
  readonly ends?: string | undefined;
}

export class StepCatalog {
  private readonly tables: ModelTables;
  private readonly numbered = new Numbered<GenericStep>();
  private readonly known = new Memo<GenericStep>();

  constructor(tables: ModelTables) {
    this.tables = tables;
  }

  at(number: number): GenericStep {
    return this.numbered.at(number);
  }

  of(kind: Kind, what: number, party: number): GenericStep {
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

  /** Returns the step in which a party crashes or stops inside `base`. `index` selects what is left of the interrupted step. */
  torn(base: GenericStep, fault: string, index: number): GenericStep {
    const name = `${base.name}, and a ${fault} inside it (${index + 1})`;
    const number = this.numbered.all.length;
    const step: GenericStep = {
      number,
      kind: 'torn',
      what: index,
      party: base.party,
      name,
      isFault: true,
      interruptedStep: base,
    };
    return this.at(this.numbered.number(`${base.number} ${name}`, () => step));
  }

  /** Returns the name that a step has if the order of Sets and keys does not count. */
  sortedName({ kind, what, name }: GenericStep): string {
    const { events, messages } = this.tables;
    if (kind !== 'deliver' && kind !== 'repeat' && kind !== 'lose') return name;
    const event = events.at(messages.at(what).event);
    return name.replace(eventText(event), () => eventText(frozenDataCopy(event)));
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
