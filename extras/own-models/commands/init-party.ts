/**
 * Runs `finality init party LANGUAGE`, which writes the skeleton of a program for one role of the user's model, and prints the next commands. In a language's
 * commands, FILE stands for the new file, and NAME for that file without its extension.
 */

import { adviceForCommonJs, fileNameThatNodeRuns } from '../../../bin/commands/init-names.ts';
import { print } from '../../../bin/output/terminal.ts';
import { flagsAsOptionsField, shellQuoted } from '../../../reports/index.ts';
import { usageError } from '../../../runs/input-error.ts';
import { writeNewFiles } from '../../../runs/store/results.ts';
import { loadSystemOfOptions, type SystemOptions, testedRoleOf } from '../library/tested-role.ts';
import { PARTY } from '../party/conformance/role.ts';

export function initParty(name: string | undefined, given: string | undefined, options: SystemOptions): void {
  const { languages } = PARTY;
  const language = name !== undefined && Object.hasOwn(languages, name) ? languages[name] : undefined;
  if (language === undefined)
    throw usageError(`a party needs a language: ${Object.keys(languages).join(', ')}${name ? `, not "${name}"` : ''}`);
  const system = loadSystemOfOptions(options);
  const tested = testedRoleOf(system, options.as);
  const file = given ?? fileNameThatNodeRuns(`${tested.name}.${language.extension}`);
  writeNewFiles([[file, PARTY.skeletonOf(tested, language)]]);
  const filled = (command: string): string =>
    command.replace(/FILE|NAME/g, (word) => shellQuoted(word === 'FILE' ? file : file.replace(/\.\w+$/, '')));
  const target = `${filled(language.run)} ${flagsAsOptionsField({ system: system.name, as: tested.name }).options}`;
  const next = [
    ...adviceForCommonJs(file),
    ...(language.build === undefined ? [] : [filled(language.build)]),
    `finality doctor party ${target}`,
    `finality test party ${target}`,
  ];
  print(`${file} is written. It speaks the wire, and its reactions are yours to write. Next:\n  ${next.join('\n  ')}`);
}
