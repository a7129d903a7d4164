/** What the parties of one role have come upon so far, and a verdict does not cover. */

import type { AnyStateNode } from 'xstate';
import type { AmbientSource } from '../../../model/machine/ambient.ts';
import { type ModelRemark, type ModelRemarkName, remarksNamed } from '../../../model/model-remark.ts';
import type { Model, Network } from '../../../model/system/model.ts';
import type { ContextFields } from './context-fields.ts';
import { type CrashingRole, crashWarnings } from './crash-warnings.ts';

const ONLY_THE_NEWEST =
  'on a FIFO link, `repeats` duplicates only the newest message: say `redelivers: true` to let older ones arrive again too';

export function caveatsOf(
  all: readonly Sightings[],
  properties: object,
  { order, repeats, redelivers }: Pick<Network, 'order' | 'repeats' | 'redelivers'>,
): Required<Pick<Model, 'warnings' | 'blindSpot'>> {
  const source = Object.values(properties)
    .flatMap((each) => Object(each).conditions)
    .join();
  const ofNetwork = order === 'fifo' && repeats && redelivers !== true ? [ONLY_THE_NEWEST] : [];
  return {
    warnings: () => [...all.flatMap((each) => each.warnings(source)), ...remarksNamed('older-duplicates', ofNetwork)],
    blindSpot: (isPartial = false) =>
      all.flatMap((each) => [...each.fields.neverAssigned(), ...each.blindSpots(source, isPartial)])[0],
  };
}

export class Sightings {
  readonly fields: ContextFields;
  readonly plainActions = new Set<string>();
  /** The remarks that are complete sentences already, each with its name. */
  readonly remarks = new Map<string, ModelRemarkName>();
  /** Undefined if its parties neither crash nor stop. */
  crashing: CrashingRole | undefined;
  /** What steps have read without any sign that their results depend on it. */
  readonly ambientSources = new Set<AmbientSource>();
  /** The first step that has both written something durable and sent. */
  writesAndSends: string | undefined;
  /** The most receivers of one action, if they are too many for a crash to leave every subset of them. */
  widestSend = 0;
  /** The ids of the states that each party has entered, and of those in which a step has ended. */
  readonly reached: ReadonlySet<unknown>[] = [];
  readonly rested = new Set<string>();
  /** `the state a.b` and `the tag c`, if a condition has asked for them. */
  readonly asked = new Set<string>();
  private readonly role: string;
  private readonly nodes: readonly AnyStateNode[];

  constructor(role: string, nodes: readonly AnyStateNode[], fields: ContextFields) {
    this.fields = fields;
    this.role = role;
    this.nodes = nodes;
  }

  /** `source`: the code of the properties. */
  warnings(source: string): readonly ModelRemark[] {
    const { role, plainActions, writesAndSends, widestSend } = this;
    const skipped = `${role} has plain actions, which were not run: ${[...plainActions].sort().join(', ')}`;
    const whole = `${role} writes and sends in one step (${writesAndSends}), and no crash fell between the two: say \`atomic: false\` to try that, or \`atomic: true\` if it has an outbox`;
    const sampled = `${role} sends to ${widestSend} parties in one action, and a crash inside it has left only the first ones, one alone, or all but one`;
    const ambient = [...this.ambientSources]
      .sort()
      .map(
        (source) => `${role} reads ${source}, and its steps came out the same with the other values that were tried`,
      );
    const named = (name: ModelRemarkName, texts: readonly string[]) => remarksNamed(name, texts, role);
    return [
      ...named('crash-inside-step', widestSend === 0 ? [] : [sampled]),
      ...named('plain-actions', plainActions.size === 0 ? [] : [skipped]),
      ...named('crash-inside-step', writesAndSends === undefined ? [] : [whole]),
      ...named('values-sampled', ambient),
      ...[...this.remarks].sort().flatMap(([text, name]) => named(name, [text])),
      ...named('reset-by-crash', this.crashing === undefined ? [] : crashWarnings(this.crashing, source)),
      ...named('undeclared-field', this.fields.warnings()),
      ...named('unassigned-field', this.fields.neverAssigned()),
    ];
  }

  /** What conditions ask for, although steps have only passed through it. `source`: their code, for what they compare `value` with. */
  blindSpots(source: string, isPartial: boolean): readonly string[] {
    /** If only some schedules were seen, a step may yet end in any state that can be stayed in. */
    const rests = ({ id, always = [] }: AnyStateNode): boolean =>
      this.rested.has(id) ||
      (isPartial && !always.some(({ guard, target }) => guard === undefined && target !== undefined));
    const namesOf = ({ path, tags }: AnyStateNode): readonly string[] => [
      `the state ${path.join('.')}`,
      ...tags.map((tag) => `the tag ${tag}`),
    ];
    const seen = this.nodes.filter(rests).flatMap(namesOf);
    const words = /\bvalue\b/.test(source) ? source.split(/["'`]/) : [];
    return this.nodes
      .filter(({ id }) => !this.rested.has(id) && this.reached.some((ids) => ids.has(id)))
      .flatMap((node) =>
        namesOf(node).filter((name) => !seen.includes(name) && (this.asked.has(name) || words.includes(node.key))),
      )
      .map(
        (name) =>
          `a condition asks for ${name} of ${this.role}, which steps only pass through, so it never sees it: let that state assign a field, and ask for the field`,
      );
  }
}
