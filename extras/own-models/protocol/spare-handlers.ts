/**
 * Resolves the *spare* handlers of a protocol, whose events never come. Such a handler makes a run inconclusive, unless all properties also hold when
 * its event may come at any time.
 */

import { harmlessHandlerWarning } from '../../../model/machine/unreachable.ts';
import { remark, remarksField, textsOf } from '../../../properties/results/remarks/index.ts';
import type { EngineRemarks } from '../../../properties/results/remarks/of-models.ts';
import { ProtocolSystem } from './system.ts';

interface Judged {
  readonly interrupted?: boolean;
  readonly result: EngineRemarks & {
    readonly unchecked?: readonly string[] | undefined;
  };
}

/** Runs `judging`, which verifies or proves. If the result `holds` apart from the spare handlers, it is run again with their events as faults. */
export async function judgeSpareHandlers<Outcome extends Judged>(
  system: ProtocolSystem,
  judging: (system: ProtocolSystem) => Promise<Outcome>,
  holds: (outcome: Outcome) => boolean,
): Promise<Outcome> {
  const { spare, unchecked: _, ...protocol } = system.sent.protocol;
  const first = await judging(system);
  if (spare === undefined || !holds(first)) return first;
  const widened = { ...protocol, mishaps: [...protocol.mishaps, ...spare] };
  const second = await judging(new ProtocolSystem({ name: system.name, protocol: widened }));
  if (!holds(second)) return { ...first, ...(second.interrupted === true && { interrupted: true }) };
  const { unchecked: _settled, warnings = [], remarks = [], ...result } = first.result;
  const harmless = spare.map(({ to, event }) => remark('spare-handler', harmlessHandlerWarning(to, event)));
  return {
    ...first,
    result: { ...result, warnings: [...warnings, ...textsOf(harmless)], ...remarksField([...remarks, ...harmless]) },
  };
}
