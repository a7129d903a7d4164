/**
 * A *fold* is a condition on all legs of a coordinator, such as "every child has voted yes". `foldHolds` in the model defines it on sets of
 * tags. Folds are checked after nearly every step of a coordinator, so here a set of tags is the bits of one integer.
 *
 * A *tag* is a label on a state of a leg, such as `voted`.
 */
import { type Fold, legCountBoundsOf } from '../../../../model/composite/coordinator.ts';
import { MachineRefused } from '../../../../model/machine/table.ts';
import type { ChildGroup } from '../../../../model/outputs.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { MachineEvent } from '../../../simulator/parties.ts';

type TagBits = number;
type Legs = readonly { readonly state: number }[];

/** This is a `Fold` for an act with a known number of children. The required children come first among the legs. */
interface CompiledFold {
  readonly event: MachineEvent;
  /** So many of the first legs are counted, and between `from` and `to` of them must carry one of `tags`. */
  readonly counted: number;
  readonly tags: TagBits;
  readonly from: number;
  readonly to: number;
  /** Each of these tags must be carried by some counted leg. */
  readonly needs: TagBits;
  /** At least `leastCount` of the counted legs must carry one of these tags. */
  readonly leastTags: TagBits;
  readonly leastCount: number;
  /** Unless this is empty, the leg of every optional child must carry one of these tags. */
  readonly optionalTags: TagBits;
}

export class Folds {
  private readonly compiled: CompiledDraft;
  private readonly required: number;
  private readonly all: readonly CompiledFold[];
  private readonly bits = new Map<string, TagBits>();
  private readonly tagsByLegState: TagBits[] = [];
  private readonly foldsByHeadState: (readonly CompiledFold[])[] = [];

  constructor(compiled: CompiledDraft, folds: readonly Fold[], groups: readonly ChildGroup[]) {
    const preparing = groups.filter((group) => group === 'preparing').length;
    this.compiled = compiled;
    this.required = groups.filter((group) => group !== 'optional').length;
    this.all = folds.map(({ event, over, tags, quantifier, needs, least, optionalTags }) => {
      const counted = over === 'preparing' ? preparing : this.required;
      const { from, to } = legCountBoundsOf(quantifier, counted);
      return {
        event: compiled.head.event(event),
        counted,
        tags: this.bitsOf(tags),
        from,
        to,
        needs: this.bitsOf(needs),
        leastTags: this.bitsOf(least?.tags),
        leastCount: Math.min(least?.count ?? 0, counted),
        optionalTags: this.bitsOf(optionalTags),
      };
    });
  }

  /** Returns the event of the first fold that holds, and that a head in this state handles. */
  next(headState: number, legs: Legs): MachineEvent | undefined {
    for (const fold of this.foldsByHeadState[headState] ?? this.computeHandledFolds(headState)) {
      if (this.holds(fold, legs)) return fold.event;
    }
    return undefined;
  }

  private holds(fold: CompiledFold, legs: Legs): boolean {
    let missing = fold.needs;
    let carrying = 0;
    let carryingLeast = 0;
    for (let index = 0; index < fold.counted; index++) {
      const tags = this.tagsOf(legs[index] as Legs[number]);
      if ((tags & fold.tags) !== 0) carrying++;
      if ((tags & fold.leastTags) !== 0) carryingLeast++;
      missing &= ~tags;
    }
    if (missing !== 0 || carryingLeast < fold.leastCount || carrying < fold.from || carrying > fold.to) return false;
    return fold.optionalTags === 0 || this.allCarry(legs.slice(this.required), fold.optionalTags);
  }

  private allCarry(legs: Legs, tags: TagBits): boolean {
    return legs.every((leg) => (this.tagsOf(leg) & tags) !== 0);
  }

  private tagsOf({ state }: Legs[number]): TagBits {
    return this.tagsByLegState[state] ?? this.computeTags(state);
  }

  private computeTags(state: number): TagBits {
    const tags = this.bitsOf([...(this.compiled.leg.tags[state] ?? [])].filter((tag) => this.bits.has(tag)));
    this.tagsByLegState[state] = tags;
    return tags;
  }

  private computeHandledFolds(state: number): readonly CompiledFold[] {
    const { head } = this.compiled;
    const handled = this.all.filter(({ event }) => {
      const row = head.row(state, event);
      return head.ignored[row] === 0;
    });
    this.foldsByHeadState[state] = handled;
    return handled;
  }

  /** A tag gets its bit when a fold first names it. */
  private bitsOf(tags: readonly string[] = []): TagBits {
    for (const tag of tags) {
      if (!this.bits.has(tag)) this.bits.set(tag, 1 << this.bits.size);
    }
    if (this.bits.size > 32) throw new MachineRefused('the folds count more than 32 tags');
    return tags.reduce((all, tag) => all | (this.bits.get(tag) ?? 0), 0);
  }
}
