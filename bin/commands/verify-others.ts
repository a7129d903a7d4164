/** `finality verify` of a delegated task, of a saga or of a protocol of one's own: the same report as of a composite, from another assembly. */
import { verificationText } from '../../reports/index.ts';
import type { ReadingOptions } from '../../runs/inputs/composite-file.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import {
  delegationDraftFrom,
  delegationFrom,
  protocolFrom,
  sagaBoundsOf,
  sagaDraftFrom,
  sagaFrom,
} from '../../runs/inputs/subject.ts';
import { headerOf, OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting, saveTraces } from '../../runs/store/results.ts';
import { DELEGATION_BOUNDS } from '../../sims/systems/delegation/bounds.ts';
import { type DelegationVerificationOptions, verifyingDelegation } from '../../sims/systems/delegation/verification.ts';
import { type ProtocolVerificationOptions, verifyingProtocol } from '../../sims/systems/protocol/verification.ts';
import { type SagaVerificationOptions, verifyingSaga } from '../../sims/systems/saga/verification.ts';
import type { Reporting } from '../options/shared-options.ts';
import { conclude } from '../output/conclude.ts';
import { explored } from '../output/slices.ts';
import { paint } from '../output/terminal.ts';

export async function verifyTask(
  file: string,
  options: Reporting & {
    readonly draft: string;
    readonly mostStates: string;
    readonly memory: string;
    readonly liveness?: boolean;
    readonly closure: boolean;
  },
): Promise<number> {
  refuseOverwriting(file, options);
  const draft = delegationDraftFrom(options.draft);
  const settings: DelegationVerificationOptions = {
    mostStates: integerFrom('--most-states', options.mostStates, 1, 500_000_000),
    mostBytes: integerFrom('--memory', options.memory, 1, 1_000_000) * 2 ** 20,
    closure: options.liveness === true ? 'within the bounds' : options.closure ? 'small' : 'left out',
  };
  const delegation = delegationFrom(file);
  const slices = verifyingDelegation(draft, delegation, DELEGATION_BOUNDS, settings);
  const run = new OpenRun(headerOf('verification', [file], { draft: draft.name, delegation, settings }), options);
  const { result, traces, interrupted } = await explored(slices);
  const report = { kind: 'verification', result, interrupted } as const;
  const code = conclude(run, report, () => verificationText(result, paint()), options);
  saveTraces(traces);
  return code;
}

export async function verifySaga(
  file: string,
  options: ReadingOptions &
    Reporting & {
      readonly draft: string;
      readonly allow: string;
      readonly mostStates: string;
      readonly memory: string;
      readonly closure: boolean;
    },
): Promise<number> {
  refuseOverwriting(file, options);
  const draft = sagaDraftFrom(options.draft);
  const settings: SagaVerificationOptions = {
    mostStates: integerFrom('--most-states', options.mostStates, 1, 500_000_000),
    mostBytes: integerFrom('--memory', options.memory, 1, 1_000_000) * 2 ** 20,
    closure: options.closure,
  };
  const bounds = sagaBoundsOf(options.allow);
  const plan = sagaFrom(file, draft, options);
  const run = new OpenRun(headerOf('verification', [file], { draft: draft.name, plan, bounds, settings }), options);
  const { result, traces, interrupted } = await explored(verifyingSaga(draft, plan, bounds, settings));
  const report = { kind: 'verification', result, interrupted } as const;
  const code = conclude(run, report, () => verificationText(result, paint()), options);
  saveTraces(traces);
  return code;
}

export async function verifyProtocol(
  file: string,
  options: Reporting & {
    readonly children?: string;
    readonly mostStates: string;
    readonly memory: string;
    readonly symmetry: boolean;
    readonly deadMessages: boolean;
  },
): Promise<number> {
  refuseOverwriting(file, options);
  const system = protocolFrom(file);
  const participants =
    options.children === undefined
      ? system.sent.protocol.participants
      : integerFrom('--children', options.children, 1, 8);
  const settings: ProtocolVerificationOptions = {
    participants,
    symmetry: options.symmetry,
    deadMessages: options.deadMessages,
    mostStates: integerFrom('--most-states', options.mostStates, 1, 500_000_000),
    mostBytes: integerFrom('--memory', options.memory, 1, 1_000_000) * 2 ** 20,
  };
  const run = new OpenRun(headerOf('verification', [file], { draft: system.name, settings }), options);
  /** `finality check` cannot judge the traces, because the properties are in the file of the protocol. */
  const { result, interrupted } = await explored(verifyingProtocol(system, settings));
  const report = { kind: 'verification', result, interrupted } as const;
  return conclude(run, report, () => verificationText(result, paint()), options);
}
