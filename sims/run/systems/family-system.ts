/**
 * This is the base class of the systems for delegated tasks and for sagas. Each of those two models is a *family* of state machines,
 * whose shape depends on the act, for example on the steps of a saga. So the machines are compiled once for each act, and kept here.
 */
import { type Family, type FamilyDraft, findEditedTables } from '../../../model/family/family.ts';
import type { AnyScenario, DraftForThread } from '../../system.ts';
import { SystemWithDefaults } from './plain-system.ts';

export abstract class FamilySystem<
  Draft extends FamilyDraft,
  Act,
  Scenario extends AnyScenario,
  Compiled,
> extends SystemWithDefaults<Act, Scenario> {
  readonly draft: Draft;
  readonly name: string;
  /** A worker thread gets the name of a built-in draft, or the whole of a draft that a user has written in a file. */
  readonly sent: DraftForThread;
  /** `finality replay` must be given the file of such a draft with `--draft`. For a built-in draft this is null. */
  readonly replayedUnder: string | null;
  protected abstract readonly family: Family<Draft, Act>;
  private readonly compiledByAct = new Map<string, Compiled>();
  private readonly reloadDraftFor: (act: Act) => Draft;

  /** A draft from a file has machines only for the acts for which it was loaded. `reloadDraftFor` loads the file for another act. */
  constructor(draft: Draft, reloadDraftFor: (act: Act) => Draft = () => draft) {
    super();
    const isBuiltIn = draft.written === undefined;
    this.draft = draft;
    this.name = draft.name;
    this.sent = isBuiltIn ? draft.name : draft;
    this.replayedUnder = isBuiltIn ? null : draft.name;
    this.reloadDraftFor = reloadDraftFor;
  }

  /** Returns the draft with machines for this act. `family.needs` says which machines the act requires of a draft file. */
  draftFor(act: Act): Draft {
    const hasMachinesForAct = findEditedTables(this.draft, this.family.cacheKeysOf(act)) !== undefined;
    return hasMachinesForAct ? this.draft : this.reloadDraftFor(act);
  }

  /** Returns what the subclass compiles for this act, such as the machines' tables. The result is cached. */
  compiled(act: Act): Compiled {
    const key = JSON.stringify(act);
    return this.compiledByAct.getOrInsertComputed(key, () => this.compile(this.draftFor(act), act));
  }

  protected abstract compile(draft: Draft, act: Act): Compiled;
}
