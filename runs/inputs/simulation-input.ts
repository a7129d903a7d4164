/** Reads what `sim` is asked to run. From here on, all kinds of input are treated alike. */

import { NO_CLOCK } from '../../extras/own-models/drafts-with-roles/model.ts';
import { OpenCompositeSystem, scenariosFor } from '../../extras/own-models/drafts-with-roles/system.ts';
import { openScenariosNamed } from '../../extras/own-models/engine/scenario.ts';
import { ProtocolSystem } from '../../extras/own-models/protocol/system.ts';
import { sagaScenariosNamed } from '../../extras/sagas/system/scenario.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { delegationScenariosNamed } from '../../sims/systems/delegation/scenario.ts';
import { EXIT } from '../exit.ts';
import { ownSystemFrom } from '../extras/own-models/own-system.ts';
import { sagaSystemFrom, sagaUnder } from '../extras/sagas/saga.ts';
import { orThrow } from '../input-error.ts';
import { notice } from '../notices.ts';
import { compositeFrom, type ReadingOptions } from './composite-file.ts';
import { delegationFrom, delegationSystemFrom } from './delegated-task.ts';
import { draftFrom, scenariosFrom } from './documents.ts';
import { type InputKind, inputKindOf } from './input-kind.ts';

export interface SimulationInput {
  /** The name by which plans and records know the engine and the kind of act. */
  readonly kind: SystemKind['name'];
  /** The machines and the properties. */
  readonly system: System;
  /** The one transaction that they carry out. */
  readonly act: unknown;
  /** The faults under which they do. */
  readonly scenarios: readonly AnyScenario[];
}

export interface SimulationOptions extends ReadingOptions {
  readonly draft: string;
  readonly faults: string;
}

const READERS: Readonly<Record<InputKind, (file: string, options: SimulationOptions) => SimulationInput>> = {
  'own model': readOwnModel,
  saga: readSaga,
  'delegated task': readDelegatedTask,
  composite: readComposite,
};

export const simulationInputFrom = (file: string, options: SimulationOptions): SimulationInput =>
  READERS[inputKindOf(file, options.draft)](file, options);

function readOwnModel(file: string, { faults, inline }: SimulationOptions): SimulationInput {
  const own = ownSystemFrom(file, inline?.document);
  const system = own as unknown as System;
  const scenarios = orThrow('', openScenariosNamed(faults), EXIT.usage);
  if (!(own instanceof ProtocolSystem)) return { kind: 'system', system, act: {}, scenarios };
  return { kind: 'protocol', system, act: { participants: own.sent.protocol.participants }, scenarios };
}

function readSaga(file: string, options: SimulationOptions): SimulationInput {
  const act = sagaUnder(file, options);
  const system = sagaSystemFrom(options.draft, [act], options.inline?.definition);
  const scenarios = orThrow('', sagaScenariosNamed(options.faults), EXIT.usage);
  return { kind: 'saga', system: system as System, act, scenarios };
}

function readDelegatedTask(file: string, { draft, faults, inline }: SimulationOptions): SimulationInput {
  const act = delegationFrom(file, inline?.document);
  const system = delegationSystemFrom(draft, [act], inline?.definition);
  const scenarios = orThrow('', delegationScenariosNamed(faults), EXIT.usage);
  return { kind: 'delegated task', system: system as System, act, scenarios };
}

/** A draft that adds roles or properties needs the generic engine. */
function readComposite(file: string, options: SimulationOptions): SimulationInput {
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
