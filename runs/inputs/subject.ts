/**
 * What a command is asked to run: a composite document or a delegated task, with its draft. Everything behind this is the same for all of
 * them.
 */

import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import { readTaskDocument } from '../../model/delegation/task-document.ts';
import { familyOf } from '../../model/family/families.ts';
import { OMIT } from '../../model/machine/omissions.ts';
import { EACH_PIECE, type Incomplete } from '../../model/protocol/pieces.ts';
import { SAGA_FAMILY } from '../../model/saga/draft.ts';
import type { WorkflowExample } from '../../model/saga/mutations.ts';
import { type SagaPlan, sagaPlanOf } from '../../model/saga/plan.ts';
import { lintWorkflow } from '../../properties/lint/workflow/index.ts';
import { openScenariosNamed } from '../../sims/generic-engine/scenario.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import { NO_CLOCK } from '../../sims/systems/composite/generic/model.ts';
import { OpenCompositeSystem, scenariosFor } from '../../sims/systems/composite/generic/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { type Delegation, delegationOf } from '../../sims/systems/delegation/delegation.ts';
import { delegationScenariosNamed } from '../../sims/systems/delegation/scenario.ts';
import { DelegationSystem } from '../../sims/systems/delegation/system.ts';
import { ProtocolSystem } from '../../sims/systems/protocol/system.ts';
import { type SagaBounds, sagaBoundsFrom } from '../../sims/systems/saga/bounds.ts';
import { sagaScenariosNamed } from '../../sims/systems/saga/scenario.ts';
import { SagaSystem } from '../../sims/systems/saga/system.ts';
import { EXIT } from '../exit.ts';
import { isDocumentName } from '../files.ts';
import { orThrow, usageError } from '../input-error.ts';
import { notice } from '../notices.ts';
import { compositeFrom, holdToLint, type ReadingOptions } from './composite-file.ts';
import { kindOf } from './document-file.ts';
import { draftFrom, draftUnder, readFrom, scenariosFrom } from './documents.ts';
import { codeFromFile, isDraftFile } from './drafts/draft-file.ts';
import { familyDraftFrom } from './drafts/family-draft.ts';
import { workflowExample } from './examples.ts';
import { ownSystemFrom } from './own-system.ts';
import { isWorkflow, workflowDocumentFrom } from './workflow-file.ts';

/** An act, the system that runs it, and the scenarios in which it does. */
export interface Subject {
  readonly kind: SystemKind['name'];
  readonly system: System;
  readonly act: unknown;
  readonly scenarios: readonly AnyScenario[];
}

export interface SubjectOptions extends ReadingOptions {
  readonly draft: string;
  readonly faults: string;
}

/** The name of a file may begin like that of a draft. */
const kindNamed = (draft: string) => (isDraftFile(draft) ? undefined : familyOf(draft)?.kind);

/** A delegated task is known by its format, or by the draft that is asked for. */
export const isTask = (file: string, draft: string): boolean =>
  kindNamed(draft) === 'delegated task' || kindOf(file) === 'task';

/** The same of a saga. */
export const isSaga = (file: string, draft: string): boolean => isWorkflow(file) || kindNamed(draft) === 'saga';

export function subjectFrom(file: string, options: SubjectOptions): Subject {
  if (isProtocolFile(file)) return protocolSubject(file, options);
  if (isSaga(file, options.draft)) return sagaSubject(file, options);
  return isTask(file, options.draft) ? taskFrom(file, options) : actFrom(file, options);
}

/** Code as the FILE is a system or a protocol of one's own. */
export const isProtocolFile = (file: string): boolean => isDraftFile(file) && !isDocumentName(file);

/** A protocol of one's own, and the same without each of its pieces in turn. */
export function piecesFrom(file: string): {
  readonly whole: ProtocolSystem;
  readonly incomplete: readonly Incomplete[];
} {
  const code = orThrow(file, codeFromFile(`${file}+${OMIT}${EACH_PIECE}`));
  if (!('protocol' in code)) throw usageError(`${file} is a system, not a protocol`);
  const { protocol, incomplete = [] } = code;
  return { whole: new ProtocolSystem({ name: file, protocol }), incomplete };
}

function protocolSubject(file: string, { faults, inline }: SubjectOptions): Subject {
  const own = ownSystemFrom(file, inline?.document);
  const system = own as unknown as System;
  const scenarios = orThrow('', openScenariosNamed(faults), EXIT.usage);
  if (!(own instanceof ProtocolSystem)) return { kind: 'system', system, act: {}, scenarios };
  return { kind: 'protocol', system, act: { participants: own.sent.protocol.participants }, scenarios };
}

function actFrom(file: string, options: SubjectOptions): Subject {
  const asked = draftFrom(options.draft, options.inline?.definition);
  if (asked.open !== undefined) {
    const named = orThrow('', openScenariosNamed(options.faults), EXIT.usage);
    const { act, draft } = compositeFrom(file, asked, options);
    const system = new OpenCompositeSystem(draft) as System;
    notice(`note: TB is not judged: ${NO_CLOCK}`);
    return { kind: 'open composite', system, act, scenarios: scenariosFor(draft, act, named) };
  }
  const scenarios = scenariosFrom(options.faults);
  const { act, draft } = compositeFrom(file, asked, options);
  return { kind: 'composite', system: new CompositeSystem(draft) as System, act, scenarios };
}

function taskFrom(file: string, { draft, faults, inline }: SubjectOptions): Subject {
  const act = delegationFrom(file, inline?.document);
  const system = delegationSystemFrom(draft, [act], inline?.definition);
  const scenarios = orThrow('', delegationScenariosNamed(faults), EXIT.usage);
  return { kind: 'delegated task', system: system as System, act, scenarios };
}

function sagaSubject(file: string, options: SubjectOptions): Subject {
  const act = sagaUnder(file, options);
  const system = sagaSystemFrom(options.draft, [act], options.inline?.definition);
  const scenarios = orThrow('', sagaScenariosNamed(options.faults), EXIT.usage);
  return { kind: 'saga', system: system as System, act, scenarios };
}

/** A file's machines are made for `plans` at once, and for any other workflow when it is run. */
export function sagaSystemFrom(name: string, plans: readonly SagaPlan[], definition?: object): SagaSystem {
  const readFor = (all: readonly SagaPlan[]) => familyDraftFrom(SAGA_FAMILY, name, all, definition);
  return new SagaSystem(readFor(plans), (plan) => readFor([plan]));
}

/** The workflow of a command that names a draft. */
export const sagaUnder = (file: string, options: ReadingOptions & { readonly draft: string }): SagaPlan =>
  sagaFrom(
    file,
    isDraftFile(options.draft) ? { name: options.draft } : familyDraftFrom(SAGA_FAMILY, options.draft, []),
    options,
  );

/** What `--allow` says of a saga. */
export const sagaBoundsOf = (allowed: string): SagaBounds => orThrow('--allow', sagaBoundsFrom(allowed), EXIT.usage);

/** A workflow of the package, as a saga. */
export const sagaExample = (name: WorkflowExample): SagaPlan =>
  sagaFrom(workflowExample(name), { name: 'saga-reference' }, {});

export function sagaFrom(file: string, draft: Pick<System, 'name'>, options: ReadingOptions): SagaPlan {
  const document = workflowDocumentFrom(file, options.inline?.document);
  holdToLint({ file, findings: lintWorkflow(document) }, draft, options);
  return orThrow(file, sagaPlanOf(document));
}

/** A file's machines are made for `tasks` at once, and for any other task when it is run. */
export function delegationSystemFrom(
  name: string,
  tasks: readonly Delegation[],
  definition?: object,
): DelegationSystem {
  const readFor = (all: readonly Delegation[]) => familyDraftFrom(GATE_FAMILY, name, all, definition);
  return new DelegationSystem(readFor(tasks), (task) => readFor([task]));
}

export const delegationFrom = (file: string, value?: object): Delegation =>
  delegationOf(readFrom(file, readTaskDocument, value));

/** By the name of a draft, or by a file that says it; `recorded`: what was run under another one, on `acts`. */
export function systemFrom(
  name: string,
  recorded?: SystemKind['name'],
  definition?: object,
  acts: readonly unknown[] = [],
): System {
  if (recorded === 'protocol' || recorded === 'system') return ownSystemFrom(name, definition) as unknown as System;
  if (recorded === 'open composite') return new OpenCompositeSystem(draftFrom(name, definition, true)) as System;
  const kind = isDraftFile(name) ? recorded : kindNamed(name);
  if (kind === 'delegated task') return delegationSystemFrom(name, acts as readonly Delegation[], definition) as System;
  if (kind === 'saga') return sagaSystemFrom(name, acts as readonly SagaPlan[], definition) as System;
  return new CompositeSystem(draftFrom(name, definition)) as System;
}

/** The draft that is asked for, for an act that another draft was recorded with: a composite keeps its profile. */
export function systemUnder(asked: System, recorded: System): System {
  if (!(asked instanceof CompositeSystem && recorded instanceof CompositeSystem)) return asked;
  return new CompositeSystem(draftUnder(asked.draft, recorded.draft.switches.profile)) as System;
}

/** What a trace says of the draft behind it. */
export const draftOf = ({ name, sent }: System) => (typeof sent === 'string' ? { name } : sent);
