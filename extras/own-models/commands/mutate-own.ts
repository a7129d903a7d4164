/**
 * Runs `finality mutate FILE` for a user's system or protocol. Each mutant lacks one *piece*, such as a transition or an action, and some property should
 * notice. `whole` is the complete model. `more` has the suffixes of its name, such as `+omit=PIECE`, and `test` is its fingerprint, by which the CI gate
 * notices a weakened test.
 */

import { withProgressAndInterrupt } from '../../../bin/output/attended.ts';
import { type CommandOutputOptions, storeAndPrintReport } from '../../../bin/output/conclude.ts';
import { printToStderr, terminalColours } from '../../../bin/output/terminal.ts';
import { OMIT_PREFIX } from '../../../model/machine/omissions.ts';
import { systemPieces } from '../../../model/system/compiler/pieces.ts';
import { SystemRefused } from '../../../model/system/model.ts';
import type { TestForm } from '../../../properties/results/test-form.ts';
import { mutationMatrixText } from '../../../reports/index.ts';
import { classified, type PlanOf } from '../../../reports/policy/plan-members.ts';
import { filesOfOptions } from '../../../runs/fingerprints/asked-files.ts';
import { orThrow, usageError } from '../../../runs/input-error.ts';
import { integerFrom } from '../../../runs/inputs/documents.ts';
import { isUserModelFile } from '../../../runs/inputs/drafts/draft-file.ts';
import { runGeneratorWithProgress } from '../../../runs/library/work.ts';
import { OpenRun, type RunPlace } from '../../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../../runs/store/results.ts';
import { headerOf } from '../../../runs/store/run-header.ts';
import { genericSystemOf, loadUserModel, protocolWithOmissionsFrom } from '../library/own-system.ts';
import { judgingOmissions, type Mutants, protocolMutants, systemMutants } from '../library/protocol-pieces.ts';
import { normalFormOfSystem } from '../library/system-form.ts';
import { ProtocolSystem } from '../protocol/system.ts';

/**
 * Returns the exit code, or undefined if the file is no such model. `isPatient` is true if the user has given `--max-states`, and each mutant may then use
 * all those states.
 */
export async function mutateOwn(
  file: string,
  options: CommandOutputOptions & RunPlace & { readonly maxStates: string; readonly only?: string },
  isPatient: boolean,
): Promise<number | undefined> {
  if (!isUserModelFile(file)) return undefined;
  refuseOverwriting(file, options);
  const mostStates = integerFrom('--max-states', options.maxStates, 1, 500_000_000);
  const { whole, mutants: all, plan, test } = mutantsOf(file, mostStates, isPatient);
  const only = options.only?.split(',').map((each) => each.trim().replace(OMIT_PREFIX, ''));
  const unknownPrefix = only?.find((each) => !all.some(({ piece }) => piece.startsWith(each)));
  if (unknownPrefix !== undefined)
    throw usageError(
      `--only ${unknownPrefix}: no piece begins so`,
      `there is ${all.map(({ piece }) => piece).join(', ')}`,
    );
  const mutants = all.filter(({ piece }) => only?.some((each) => piece.startsWith(each)) ?? true);
  const asked = { draft: file, ...plan, mostStates, ...(only && { only }) };
  const run = new OpenRun({ ...headerOf('matrix', filesOfOptions({ draft: file }), asked), test }, options);
  const { value } = await withProgressAndInterrupt((control) =>
    runGeneratorWithProgress(
      judgingOmissions({ whole, mutants }),
      (done) => `${done} of ${mutants.length} pieces`,
      control,
    ),
  );
  const { result, violated } = value;
  if (violated.length > 0)
    printToStderr(
      `warning: ${file} violates ${violated.join(', ')} as it is, so that notices nothing: see finality verify ${file}`,
    );
  const report = { kind: 'matrix', result, interrupted: result.rows.length < mutants.length } as const;
  return storeAndPrintReport(run, report, () => mutationMatrixText(result, terminalColours()), options);
}

function mutantsOf(
  file: string,
  mostStates: number,
  isPatient: boolean,
): Mutants & { readonly plan: PlanOf<'matrix'>; readonly test: TestForm | undefined } {
  const settings = { symmetry: true, mostStates, mostBytes: Number.POSITIVE_INFINITY };
  const own = loadUserModel(file);
  if (own instanceof ProtocolSystem) {
    const { whole, incomplete } = protocolWithOmissionsFrom(file);
    const plan = { participants: whole.sent.protocol.participants };
    return {
      plan: classified('matrix', plan),
      test: normalFormOfSystem(whole),
      ...protocolMutants(whole, incomplete, { ...settings, ...plan, deadMessages: true }),
    };
  }
  const whole = orThrow(file, genericSystemOf(own, own.more));
  if (own.more.length > 0) throw usageError(`${file}: mutate leaves out each piece itself; give it ${own.file}`);
  const without = (piece: string) => {
    const made = genericSystemOf(own, [`${OMIT_PREFIX}${piece}`]);
    if (made.ok) return made.value;
    throw new SystemRefused(made.problems[0]?.reason);
  };
  const pieces = [...systemPieces(own.definition, whole.compiled.model).keys()];
  return {
    plan: classified('matrix', { written: own.digest }),
    test: normalFormOfSystem(whole),
    ...systemMutants(whole, pieces, without, { ...settings, isPatient }),
  };
}
