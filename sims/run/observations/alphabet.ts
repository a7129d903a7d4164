/**
 * An alphabet translates between the observations of one act and the numbers of their letters, and owns the monitors that read those
 * letters. A letter lacks the names of its act, party and child, so each system has a subclass that supplies these names.
 */
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import { CompiledMonitor } from '../../../properties/compiled/compiled-monitor.ts';
import { JointMonitor } from '../../../properties/compiled/joint-monitor.ts';
import type { Letter } from '../../../properties/compiled/letter.ts';
import { judgementFor, type Property } from '../../../properties/property.ts';
import { Letters } from './letters.ts';
import { NO_CAUSE, type Recorder } from './recorder.ts';

/** The subject of an observation is the act, and perhaps the child, that it is about. */
export interface Subject {
  /** This is the index of the act among those that run side by side. */
  readonly act: number;
  readonly child?: string | undefined;
}

/** The field `composite` of an observation has the name of its act, also if that act is a task or a saga. */
export type SubjectNames = Pick<Observation, 'composite' | 'party'> & Pick<Subject, 'child'>;

export abstract class Alphabet {
  /** This monitor checks all properties at once. */
  readonly judge: JointMonitor;
  readonly letters = new Letters();

  constructor(properties: readonly Property[]) {
    /** Only the monitors of composites read the switches of a draft, and composites do not use this class. So any switches do. */
    const judgement = judgementFor(REFERENCE_SWITCHES);
    this.judge = new JointMonitor(properties.map((property) => new CompiledMonitor(property, judgement)));
  }

  /** Returns the number of the letter for an observation by this role, about a required child or else about the whole act. */
  letter(role: Role, body: ObservationBody, isAboutChild = false): number {
    return this.letters.number({ role, body, about: isAboutChild ? 'required' : 'composite' });
  }

  /** Turns the number of a letter back into a full observation, with the index `seq` and the time `at`. */
  observation(
    number: number,
    seq: number,
    at: number,
    { cause = NO_CAUSE, ...subject }: Subject & { readonly cause?: number },
  ): Observation {
    const letter = this.letters.all[number];
    if (letter === undefined) throw new RangeError(`no letter ${number}`);
    const { composite, party, child } = this.namesIn(letter, subject);
    const optionalFields = { ...(child !== undefined && { child }), ...(cause >= 0 && { cause }) };
    return { seq, at, composite, role: letter.role, party, ...optionalFields, ...letter.body } as Observation;
  }

  /** Returns the recorded observations whose `seq` is below `end`. */
  trace({ letters, times, composites, causes }: Recorder, end?: number): readonly Observation[] {
    return letters.slice(0, end).map((letter, seq) =>
      this.observation(letter, seq, times[seq] as number, {
        act: composites[seq] as number,
        cause: causes[seq] as number,
      }),
    );
  }

  protected abstract namesIn(letter: Letter, subject: Subject): SubjectNames;
}
