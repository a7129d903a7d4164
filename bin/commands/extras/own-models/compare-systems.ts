/** `finality compare A B` on the open engine. */

import type { OpenSystem } from '../../../../extras/own-models/engine/system.ts';
import { comparisonText, withOptions } from '../../../../reports/index.ts';
import { withRemarkLines } from '../../../../reports/text/comparison.ts';
import { failureFilesIn } from '../../../../runs/authors/comparison/failure-files.ts';
import type { Pair } from '../../../../runs/authors/comparison/options.ts';
import { EXIT } from '../../../../runs/exit-code.ts';
import { comparisonOfSystems } from '../../../../runs/extras/own-models/compared-systems.ts';
import { openSystemOf, ownFrom, systemDefinitionIn } from '../../../../runs/extras/own-models/own-system.ts';
import { formOfSystem } from '../../../../runs/extras/own-models/system-form.ts';
import { filesOfOptions } from '../../../../runs/fingerprints/asked-files.ts';
import { orThrow, usageError } from '../../../../runs/input-error.ts';
import { isOwnModel } from '../../../../runs/inputs/drafts/draft-file.ts';
import { refuseIdle, refuseVectors } from '../../../../runs/library/given.ts';
import {
  underWarningRules,
  type WarningOptions,
  warningRulesFrom,
  withWarningRules,
} from '../../../../runs/library/warning-rules.ts';
import { underControl } from '../../../../runs/library/work.ts';
import { OpenRun, type RunPlace } from '../../../../runs/store/open-run.ts';
import { saveFailures } from '../../../../runs/store/results.ts';
import { headerOf } from '../../../../runs/store/run-header.ts';
import { attended } from '../../../output/attended.ts';
import { conclude, type Output } from '../../../output/conclude.ts';
import { note, paint } from '../../../output/terminal.ts';
import type { KindAdapter } from '../../kind-adapter.ts';

/** A system has one search, and no settings to share the time with. */
const MAX_STATES = 50_000_000;

export const compareOwn: KindAdapter['compare'] = async ([a, b], given, mostStates, options) => {
  const systems = comparedSystems(a, b, given);
  if (systems === undefined) return undefined;
  refuseIdle(given, 'systems of your own', (option) => option === 'accept');
  refuseVectors(given, 'systems of your own');
  return compareSystems(systems, mostStates, options);
};

/** Undefined if neither is a system of one's own. `given`: the options that the user has typed. */
function comparedSystems(a: string, b: string, given: object): Pair<OpenSystem> | undefined {
  const [first, second] = [a, b].map((name) => {
    const own = systemDefinitionIn(name);
    return own && orThrow(name, openSystemOf(own, own.more));
  });
  if (first === undefined && second === undefined) return undefined;
  if (first === undefined || second === undefined) {
    const other = first === undefined ? a : b;
    /** This says what is wrong with a file that cannot be read. */
    if (isOwnModel(other)) ownFrom(other);
    throw usageError(`${other} is no system of one's own: compare two systems, or two drafts`);
  }
  refuseIdle(given, "systems of one's own", (option) => ['children', 'on', 'allow'].includes(option));
  return [first, second];
}

async function compareSystems(
  systems: Pair<OpenSystem>,
  asked: number | undefined,
  options: Output & RunPlace & WarningOptions,
): Promise<number> {
  const mostStates = asked ?? MAX_STATES;
  const files = systems.toReversed().flatMap(({ name }) => filesOfOptions({ draft: name }));
  const drafts = systems.map(({ name, sent }) => ({ draft: name, written: sent.digest }));
  const test = formOfSystem(systems[1]);
  const header = withWarningRules(
    { ...headerOf('comparison', files, { drafts, mostStates }), test },
    warningRulesFrom(options),
  );
  const run = new OpenRun(header, options);
  const limits = { symmetry: true, mostStates, mostBytes: 2 ** 32, refusesHiddenState: true };
  const { value: result, seconds } = await attended((control) =>
    underControl(
      (own) => comparisonOfSystems(systems, limits, own),
      ({ states }) => `${states} states`,
      control,
    ),
  );
  if (result === undefined) {
    note('interrupted: two systems can be compared only once both have been seen');
    return EXIT.interrupted;
  }
  note(`compared in ${seconds.toFixed(1)} s`);
  saveFailures(failureFilesIn(result).map((failure) => ({ failure })));
  const shown = underWarningRules({ ...result, ...withOptions({ 'max-states': asked?.toString() }) }, header);
  const text = (): string => withRemarkLines(comparisonText(shown, paint()), shown, paint());
  return conclude(run, { kind: 'comparison', result: shown }, text, options);
}
