/** Every schedule of a protocol of one's own, judged by its properties; in the words of any exploration. */

import { draftWord } from '../../../model/shell-word.ts';
import { remark } from '../../../properties/results/remarks/index.ts';
import { engineRemarks } from '../../../properties/results/remarks/of-models.ts';
import type { Searchable } from '../../../sims/model-checker/assembly.ts';
import type { SearchOptions } from '../../../sims/model-checker/search/options.ts';
import type { Slices } from '../../../sims/model-checker/slices.ts';
import { type Verifiable, verifyingAssembly } from '../../../sims/model-checker/verification.ts';
import { allHold, type Verified } from '../../../sims/model-checker/verification-result.ts';
import { participantName, protocolAssembly } from './assembly.ts';
import { judgingSpareHandlers } from './spare-handlers.ts';
import type { ProtocolSystem } from './system.ts';
import { unreachedWarnings } from './unreached.ts';

export interface ProtocolVerificationOptions extends Pick<SearchOptions, 'symmetry' | 'mostStates' | 'mostBytes'> {
  readonly participants: number;
  readonly deadMessages: boolean;
}

/** A graph of all ways is dear: with more states it is not judged whether everything comes to an end. */
const MOST_GRAPH_STATES = 400_000;
/** Every message that is sent arrives, and what happens by itself does so in the end. */
const FAIR = { A5: true, A6: true, A7: false };

export const verifyingProtocol = (system: ProtocolSystem, options: ProtocolVerificationOptions): Slices<Verified> =>
  judgingSpareHandlers(system, (each) => verifyingAsWritten(each, options), allHold);

function* verifyingAsWritten(
  system: ProtocolSystem,
  { participants, ...options }: ProtocolVerificationOptions,
): Slices<Verified> {
  const { protocol } = system.sent;
  const searchable = (mishaps: 'any number' | 'each once'): Searchable => ({
    setting: { participants },
    assembly: (properties) => protocolAssembly(protocol, participants, properties, mishaps),
    nameOf: participantName,
  });
  const verifiable: Verifiable = {
    system,
    name: system.nameOf({ participants }),
    /** Mishaps are not counted: each may happen whenever the charts take it. */
    bounds: protocol.mishaps.map(({ name }) => ({ name, value: 'any number of times' })),
    searched: searchable('any number'),
    safety: system.properties.filter(({ kind }) => kind === 'safety'),
    liveness: system.properties.filter(({ kind }) => kind === 'liveness'),
    closure: { settings: [searchable('each once')], where: 'with each fault once', mostStates: MOST_GRAPH_STATES },
    fairness: FAIR,
    excuse: () => null,
  };
  const { result, ...verified } = yield* verifyingAssembly(verifiable, options);
  /** A trace alone does not say what the properties of its protocol are, so the exploration itself is what repeats it. */
  const replay = `finality verify ${draftWord(system.name)}${participants === protocol.participants ? '' : ` --children ${participants}`}`;
  const failures = result.failures.map((summary) => ({ ...summary, replay }));
  const isPass = result.bounded === null && failures.length === 0 && protocol.unchecked === undefined;
  const warnings = isPass ? unreachedWarnings(protocol, result.coverage) : [];
  const { unchecked } = protocol;
  const remarks = {
    ...engineRemarks(warnings.map((text) => remark('never-ran', text))),
    ...(unchecked && { unchecked }),
  };
  return { ...verified, result: { ...result, failures, ...remarks } };
}
