/**
 * Collects what the parties of one role have met during a search or a run, and what a verdict therefore does not cover, such as actions that were not
 * run. The machines write into a `RoleWarnings` as they step. At the end it gives warnings, and *blind spots*, which are reasons to refuse a pass: a
 * condition reads something that it can never see.
 *
 * A *plain action* is a function of the user, which the engine never runs. `notesOfKind` gives warnings the name by which a report knows them.
 */

import type { AnyStateNode } from 'xstate';
import type { ClockOrRandom } from '../../../model/machine/ambient.ts';
import { type ModelNote, type ModelNoteName, notesOfKind } from '../../../model/model-note.ts';
import type { Model, ModelNetwork } from '../../../model/system/model.ts';
import type { ContextFields } from './context-fields.ts';
import { type CrashingRole, crashWarnings } from './crash-warnings.ts';

const ONLY_THE_NEWEST =
  'on a FIFO link, `repeats` duplicates only the newest message: say `redelivers: true` to let older ones arrive again too';

/** Returns the functions by which a model reports the warnings and the first blind spot of all its roles. */
export function caveatsOf(
  all: readonly RoleWarnings[],
  properties: object,
  { order, repeats, redelivers }: Pick<ModelNetwork, 'order' | 'repeats' | 'redelivers'>,
): Required<Pick<Model, 'warnings' | 'blindSpot'>> {
  const source = Object.values(properties)
    .flatMap((each) => Object(each).conditions)
    .join();
  const ofNetwork = order === 'fifo' && repeats && redelivers !== true ? [ONLY_THE_NEWEST] : [];
  return {
    warnings: () => [...all.flatMap((each) => each.warnings(source)), ...notesOfKind('older-duplicates', ofNetwork)],
    blindSpot: (isPartial = false) =>
      all.flatMap((each) => [...each.fields.neverAssigned(), ...each.blindSpots(source, isPartial)])[0],
  };
}

export class RoleWarnings {
  readonly fields: ContextFields;
  readonly plainActions = new Set<string>();
  /** The warnings that are complete sentences already, each with its name. */
  readonly remarks = new Map<string, ModelNoteName>();
  /** It is undefined if the role's parties neither crash nor stop. */
  crashing: CrashingRole | undefined;
  /** The clock or the sources of chance that steps have read, without any sign that their results depend on them. */
  readonly ambientSources = new Set<ClockOrRandom>();
  /** The first step that has both written something durable and sent. */
  writesAndSends: string | undefined;
  /** The most receivers of one action, if they are too many for a crash to leave every subset of them. */
  widestSend = 0;
  /** The ids of the states that each party has entered, and of those in which a step has ended. */
  readonly reached: ReadonlySet<unknown>[] = [];
  readonly statesRestedIn = new Set<string>();
  /** The states and tags that a condition has asked for, as `the state a.b` and `the tag c`. */
  readonly askedByConditions = new Set<string>();
  private readonly role: string;
  private readonly nodes: readonly AnyStateNode[];

  constructor(role: string, nodes: readonly AnyStateNode[], fields: ContextFields) {
    this.fields = fields;
    this.role = role;
    this.nodes = nodes;
  }

  /** `source` is the code of the properties. */
  warnings(source: string): readonly ModelNote[] {
    const { role, plainActions, writesAndSends, widestSend } = this;
    const skipped = `${role} has plain actions, which were not run: ${[...plainActions].sort().join(', ')}`;
    const whole = `${role} writes and sends in one step (${writesAndSends}), and no crash fell between the two: say \`atomic: false\` to try that, or \`atomic: true\` if it has an outbox`;
    const sampled = `${role} sends to ${widestSend} parties in one action, and a crash inside it has left only the first ones, one alone, or all but one`;
    const ambient = [...this.ambientSources]
      .sort()
      .map(
        (source) => `${role} reads ${source}, and its steps came out the same with the other values that were tried`,
      );
    const named = (name: ModelNoteName, texts: readonly string[]) => notesOfKind(name, texts, role);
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

  /**
   * Describes the states and tags that conditions ask for, although steps only pass through them. `source` is searched for states that `value` is
   * compared with.
   */
  blindSpots(source: string, isPartial: boolean): readonly string[] {
    /** If only some schedules were seen, a step may yet end in any state that can be stayed in. */
    const rests = ({ id, always = [] }: AnyStateNode): boolean =>
      this.statesRestedIn.has(id) ||
      (isPartial && !always.some(({ guard, target }) => guard === undefined && target !== undefined));
    const namesOf = ({ path, tags }: AnyStateNode): readonly string[] => [
      `the state ${path.join('.')}`,
      ...tags.map((tag) => `the tag ${tag}`),
    ];
    const seen = this.nodes.filter(rests).flatMap(namesOf);
    const words = /\bvalue\b/.test(source) ? source.split(/["'`]/) : [];
    return this.nodes
      .filter(({ id }) => !this.statesRestedIn.has(id) && this.reached.some((ids) => ids.has(id)))
      .flatMap((node) =>
        namesOf(node).filter(
          (name) => !seen.includes(name) && (this.askedByConditions.has(name) || words.includes(node.key)),
        ),
      )
      .map(
        (name) =>
          `a condition asks for ${name} of ${this.role}, which steps only pass through, so it never sees it: let that state assign a field, and ask for the field`,
      );
  }
}
