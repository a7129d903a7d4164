/**
 * Runs `verify` for a user's protocol on the core's model checker. Safety is checked with any number of faults, and liveness (`closure`) with each
 * fault at most once.
 *
 * `unchecked` has the texts about handlers whose event never comes, which prevent a pass. With `deadMessages`, the search removes the messages to
 * which no machine will react any more.
 */

import { remark } from '../../../properties/results/remarks/index.ts';
import { engineRemarks } from '../../../properties/results/remarks/of-models.ts';
import type { StateSearchOptions } from '../../../sims/model-checker/search/options.ts';
import type { InterruptibleWork } from '../../../sims/model-checker/slices.ts';
import { type VerificationInput, verifyingAssembly } from '../../../sims/model-checker/verification.ts';
import type { VerificationOutput } from '../../../sims/model-checker/verification-result.ts';
import { PROTOCOL_FAIRNESS, searchableProtocol } from './assembly.ts';
import type { ProtocolSystem } from './system.ts';
import { unreachedWarnings } from './unreached.ts';

export interface ProtocolVerificationOptions extends Pick<StateSearchOptions, 'symmetry' | 'mostStates' | 'mostBytes'> {
  readonly participants: number;
  readonly deadMessages: boolean;
}

/** The check of liveness keeps a graph of all edges, which is costly. With more states than this, liveness is not decided. */
const MOST_GRAPH_STATES = 400_000;

export function* verifyingProtocol(
  system: ProtocolSystem,
  { participants, ...options }: ProtocolVerificationOptions,
): InterruptibleWork<VerificationOutput> {
  const { protocol } = system.sent;
  const verifiable: VerificationInput = {
    system,
    name: system.nameOf({ participants }),
    /** Faults are not counted here: each may happen whenever its chart takes it. */
    bounds: protocol.mishaps.map(({ name }) => ({ name, value: 'any number of times' })),
    searched: searchableProtocol(protocol, participants),
    safety: system.properties.filter(({ kind }) => kind === 'safety'),
    liveness: system.properties.filter(({ kind }) => kind === 'liveness'),
    closure: {
      settings: [searchableProtocol(protocol, participants, 'each once')],
      where: 'with each fault once',
      mostStates: MOST_GRAPH_STATES,
    },
    fairness: PROTOCOL_FAIRNESS,
    excuse: () => null,
  };
  const { result, ...verified } = yield* verifyingAssembly(verifiable, options);
  const isPass = result.bounded === null && result.failures.length === 0 && protocol.unchecked === undefined;
  const warnings = isPass ? unreachedWarnings(protocol, result.coverage) : [];
  const { unchecked } = protocol;
  const remarks = {
    ...engineRemarks(warnings.map((text) => remark('never-ran', text))),
    ...(unchecked && { unchecked }),
  };
  return { ...verified, result: { ...result, ...remarks } };
}
