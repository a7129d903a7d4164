/**
 * Implements `doctor`, a quick check before a real test. It starts the target, makes the handshake and one run without faults, and says what
 * to repair if a step fails. It stores no record.
 */

import { runCheckup } from '../../conformance/harness/runner/doctor.ts';
import type { CreateHooks } from '../../conformance/kit/hooks/instance.ts';
import type { AnyAct } from '../../conformance/kit/sink/hooks.ts';
import type { CheckupResult } from '../../properties/results/result.ts';
import { flagsAsOptionsField, shellQuoted } from '../../reports/evidence.ts';
import { checkupText, NO_COLOURS, statusAfterCheckup } from '../../reports/index.ts';
import { EXIT } from '../exit.ts';
import { type Count, integerFrom } from '../inputs/documents.ts';
import { VERSION } from '../version.ts';
import { refuseOptionsWithoutEffect } from './given.ts';
import type { AsRole, OptionsFor } from './options-for.ts';
import type { AbortAndProgressOptions, Outcome, ReportOptions } from './outcome.ts';
import { type AnyTarget, type RoleName, roleFrom, type TargetInput, withTarget } from './target.ts';
import { type TargetOptions, targetOptionsIn } from './target-options.ts';
import type { ModelOptions } from './tester.ts';
import { testerNamed } from './testers.ts';

export const DOCTOR_CALL_TIMEOUT = '5000';

export interface DoctorOptions
  extends TargetOptions,
    ModelOptions,
    AbortAndProgressOptions,
    Pick<ReportOptions, 'paint'> {
  /** How many milliseconds of real time to wait for a response of the target. */
  readonly callTimeout?: Count;
}

/** The exit code for each status of the target after the check: it works (`well`), it can be tested and will not pass, or it cannot be used. */
const CODES = { well: EXIT.held, fails: EXIT.violated, unusable: EXIT.targetUnusable } as const;

type Checkup = Pick<Outcome<CheckupResult>, 'ok' | 'exitCode' | 'result' | 'text'>;

export function doctor<Act = AnyAct>(
  role: 'hooks',
  createHooks: CreateHooks<Act>,
  options?: OptionsFor<'hooks', DoctorOptions>,
): Promise<Checkup>;
export function doctor<const Name>(
  role: AsRole<Name>,
  target: TargetInput,
  options?: OptionsFor<AsRole<Name>, DoctorOptions>,
): Promise<Checkup>;
/** These signatures take the options of all roles. */
export function doctor<Act = AnyAct>(
  role: 'hooks',
  createHooks: CreateHooks<Act>,
  options?: DoctorOptions,
): Promise<Checkup>;
export function doctor(role: RoleName | 'party', target: TargetInput, options?: DoctorOptions): Promise<Checkup>;
export async function doctor(
  roleName: RoleName | 'party',
  input: AnyTarget,
  options: DoctorOptions = {},
): Promise<Checkup> {
  /** The role `party` is made from the user's model, which the options `system` and `as` name. All other roles are built in. */
  const ofModel = testerNamed(roleName)?.roleFrom;
  if (ofModel === undefined)
    refuseOptionsWithoutEffect(options, `the role ${roleName}`, (name) => name === 'system' || name === 'as');
  const role = (await ofModel?.(options)) ?? roleFrom(roleName as RoleName, input);
  const { probe, signal } = options;
  const responseTimeoutMs = integerFrom('--call-timeout', options.callTimeout ?? DOCTOR_CALL_TIMEOUT, 100, 600_000);
  return withTarget(role, input, options, async (target, scratch, conceal) => {
    options.onStart?.();
    const more = { ...(probe !== undefined && { probe }), ...(signal !== undefined && { signal }) };
    const launchOptions = { target, dataDir: scratch.folder(), responseTimeoutMs, version: VERSION, ...more };
    const result = { ...conceal(await runCheckup(role.checkup(launchOptions), launchOptions)), target: target.name };
    const exitCode = signal?.aborted === true ? EXIT.interrupted : CODES[statusAfterCheckup(result)];
    const command = typeof input === 'string' ? commandToTest(roleName, input, options, conceal.command) : undefined;
    return {
      ok: exitCode === EXIT.held,
      exitCode,
      result,
      text: checkupText(result, options.paint ?? NO_COLOURS, command),
    };
  });
}

/** Returns the `finality test` command that the report suggests as the next step. */
function commandToTest(
  role: string,
  target: string,
  options: DoctorOptions,
  conceal: (text: string) => string,
): string {
  const { system, as } = options;
  const ofModel = flagsAsOptionsField({ system: typeof system === 'string' ? system : undefined, as }).options;
  const words = ['finality test', role, shellQuoted(conceal(target)), ofModel, targetOptionsIn(options, conceal)];
  return words.filter((word) => word !== undefined).join(' ');
}
