/** Checks a recorded log against the machines of a system. */

import { MAXIMUM_LINE } from '../../io/lines.ts';
import { MAX_NESTING } from '../../io/values.ts';
import { JsonLines } from '../../model/files/json-lines.ts';
import { parsed } from '../../model/input.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { LogCheck } from '../../sims/party/log-check.ts';
import { badInput, orThrow } from '../input-error.ts';
import { withoutSecrets } from '../inputs/recorded.ts';
import { streamInto } from '../inputs/stream.ts';
import { type SystemOptions, systemGiven, testedRoleOf } from '../inputs/tested-role.ts';
import { PARTY } from '../roles.ts';
import { concealing } from '../secrets.ts';
import { headerOf } from '../store/open-run.ts';
import { refuseOverwriting } from '../store/results.ts';
import { type CheckOptions, sourceOf, type TraceInput } from './check.ts';
import { isPath, pathOf } from './given.ts';
import { type Outcome, openRun } from './outcome.ts';
import { finishTest } from './test-run.ts';

type OfTraces = 'draft' | 'trust' | 'require' | 'rogueCoordinator';

export interface PartyLogOptions
  extends Omit<CheckOptions, OfTraces>,
    Required<Pick<SystemOptions, 'system'>>,
    Pick<SystemOptions, 'set'> {}

export async function checkPartyLog(log: TraceInput, options: PartyLogOptions): Promise<Outcome<ConformanceResult>> {
  const path = isPath(log) ? pathOf(log) : undefined;
  refuseOverwriting(path, options);
  const system = systemGiven(options);
  const name = path ?? options.name ?? 'the log';
  const result = await withoutSecrets(concealing([], process.env), () => resultOfLog(log, name, system));
  const plan = { role: PARTY.name, target: name, suite: PARTY.suite, level: 'MUST', system: system.name };
  const files = [...(path === undefined ? [] : [path]), ...system.files];
  const run = openRun(headerOf('conformance', files, plan, null, path === undefined ? 'unknown' : 'files'), options);
  return finishTest(run, { result, schedules: [] }, options);
}

async function resultOfLog(
  log: TraceInput,
  name: string,
  system: ReturnType<typeof systemGiven>,
): Promise<ConformanceResult> {
  const check = new LogCheck(system.definition);
  /** A log has what a program may say on the wire, which is more than a document may have. */
  const lines = new JsonLines(MAXIMUM_LINE, { nesting: MAX_NESTING, characters: 'any' });
  const write = (chunk: Uint8Array) => {
    for (const line of lines.write(chunk)) check.read(line);
    return parsed(null);
  };
  orThrow(name, await streamInto(sourceOf(log), write));
  for (const line of lines.end()) check.read(line);
  if (check.records === 0 && check.gap !== undefined)
    throw badInput(`${name} is no log of a party: ${check.gap}`, 'see "Logs" in docs/party-contract.md');
  const readFields = (role: string) => testedRoleOf(system, role).readFields();
  return PARTY.resultOfLog(check, { name, system: system.name, readFields });
}
