/**
 * The library function behind `finality check --system`. It checks that the logs of real programs show a run that the user's model allows, and that keeps the
 * model's properties. The result has the form of a test of a party.
 */

import { MAX_WIRE_LINE_BYTES } from '../../../conformance/io/lines.ts';
import { MAX_NESTING } from '../../../conformance/io/values.ts';
import { LogCheck } from '../../../extras/own-models/party/log-check.ts';
import { JsonLines } from '../../../model/files/json-lines.ts';
import { parsed } from '../../../model/input.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { normalFormOfDefinition } from '../../../runs/fingerprints/system-form.ts';
import { badInput, orThrow, usageError } from '../../../runs/input-error.ts';
import { withoutSecrets } from '../../../runs/inputs/recorded.ts';
import { streamInto } from '../../../runs/inputs/stream.ts';
import { isPath, pathOf } from '../../../runs/library/given.ts';
import { removeOldOutputsAndCheckOptions } from '../../../runs/library/option-names.ts';
import { type Outcome, openRun } from '../../../runs/library/outcome.ts';
import { finishTest } from '../../../runs/library/test-run.ts';
import { headerWithWarningRules, type WarningOptions, warningRulesFrom } from '../../../runs/library/warning-rules.ts';
import { createSecretHider, LoggedValues } from '../../../runs/secrets.ts';
import { refuseOverwriting } from '../../../runs/store/results.ts';
import { headerOf } from '../../../runs/store/run-header.ts';
import { type CheckOptions, sourceOf, type TraceInput } from '../../incidents/library/check.ts';
import { PARTY } from '../party/conformance/role.ts';
import { loadSystemOfOptions, type SystemOptions, testedRoleOf } from './tested-role.ts';

type OfTraces = 'draft' | 'trust' | 'require' | 'rogueCoordinator';

export interface PartyLogOptions
  extends Omit<CheckOptions, OfTraces>,
    WarningOptions,
    Required<Pick<SystemOptions, 'system'>>,
    Pick<SystemOptions, 'set'> {
  /** The run is over, and each log has all that its party has done. */
  readonly complete?: boolean;
}

interface NamedLog {
  readonly log: TraceInput;
  readonly name: string;
}

/** Several logs of one run are given as `{ logs }`, since a list is the lines of one. */
export async function checkPartyLog(
  log: TraceInput | { readonly logs: readonly TraceInput[] },
  options: PartyLogOptions,
): Promise<Outcome<ConformanceResult>> {
  removeOldOutputsAndCheckOptions('checkPartyLog', options);
  const all = typeof log === 'object' && 'logs' in log ? log.logs : [log];
  const paths = all.flatMap((each) => (isPath(each) ? pathOf(each) : []));
  if (all.length === 0 || new Set(all).size < all.length) throw usageError('give at least one log, and each only once');
  for (const path of [undefined, ...paths]) refuseOverwriting(path, options);
  const warningRules = warningRulesFrom(options);
  const system = loadSystemOfOptions(options);
  const nameOf = (index: number): string => (all.length === 1 ? (options.name ?? 'the log') : `log ${index + 1}`);
  const logs = all.map((each, index) => ({ log: each, name: isPath(each) ? pathOf(each) : nameOf(index) }));
  const complete = options.complete === true;
  const values = new LoggedValues();
  const conceal = createSecretHider([], process.env, [], [], values);
  const result = await withoutSecrets(conceal, () => resultOfLogs(logs, system, complete, values));
  const asked = complete && { effort: { with: ['--complete'] } };
  const plan = {
    role: PARTY.name,
    target: nameOfAll(logs),
    suite: PARTY.suite,
    level: 'MUST',
    system: system.name,
    ...asked,
  };
  const header = headerOf(
    'conformance',
    [...paths, ...system.files],
    plan,
    null,
    paths.length < all.length ? 'unknown' : 'files',
  );
  const test = normalFormOfDefinition(system.definition, system.name);
  const run = openRun(headerWithWarningRules({ ...header, test }, warningRules), options);
  return finishTest(run, { result, schedules: [] }, options);
}

const MAX_NAMED = 4;

function nameOfAll(logs: readonly NamedLog[]): string {
  const names = logs.slice(0, MAX_NAMED).map(({ name }) => name);
  return `${names.join(', ')}${logs.length > MAX_NAMED ? ` and ${logs.length - MAX_NAMED} more` : ''}`;
}

async function resultOfLogs(
  logs: readonly NamedLog[],
  system: ReturnType<typeof loadSystemOfOptions>,
  isComplete: boolean,
  values: LoggedValues,
): Promise<ConformanceResult> {
  const check = new LogCheck(system.definition);
  for (const each of logs) {
    if (logs.length > 1) check.beginFile(each.name);
    await readInto(check, each, values);
  }
  const readFields = (role: string) => testedRoleOf(system, role).readFields();
  const names = logs.length > 1 ? logs.map(({ name }) => name) : undefined;
  return PARTY.resultOfLog(check, { name: nameOfAll(logs), logs: names, isComplete, system: system.name, readFields });
}

async function readInto(check: LogCheck, { log, name }: NamedLog, values: LoggedValues): Promise<void> {
  /** A log has what a program may say on the wire, which is more than a document may have. */
  const lines = new JsonLines(MAX_WIRE_LINE_BYTES, { nesting: MAX_NESTING, characters: 'any' });
  const read = (line: Parameters<LogCheck['read']>[0]): void => {
    values.add(line);
    check.read(line);
  };
  const write = (chunk: Uint8Array) => {
    for (const line of lines.write(chunk)) read(line);
    return parsed(null);
  };
  orThrow(name, await streamInto(sourceOf(log), write));
  for (const line of lines.end()) read(line);
  // `whyLinesWereSkipped` is the first reason why some lines were not compared with the model.
  if (check.records === 0 && check.whyLinesWereSkipped !== undefined)
    throw badInput(
      `${name} is no log of a party: ${check.whyLinesWereSkipped}`,
      'see "Logs" in docs/extras/own-models/party-contract.md',
    );
}
