/**
 * Runs `finality init party LANGUAGE`, which writes the skeleton of a program for one role of the user's model, and prints the next commands. In a language's
 * commands, FILE stands for the new file, and NAME for that file without its extension.
 */

import { quoted, withOptions } from '../../../../reports/index.ts';
import { type SystemOptions, systemGiven, testedRoleOf } from '../../../../runs/extras/own-models/tested-role.ts';
import { usageError } from '../../../../runs/input-error.ts';
import { PARTY } from '../../../../runs/roles.ts';
import { writeNewFiles } from '../../../../runs/store/results.ts';
import { print } from '../../../output/terminal.ts';
import { nameForNode, stepsBeforeNode } from '../../init-names.ts';

export function initParty(name: string | undefined, given: string | undefined, options: SystemOptions): void {
  const { languages } = PARTY;
  const language = name !== undefined && Object.hasOwn(languages, name) ? languages[name] : undefined;
  if (language === undefined)
    throw usageError(`a party needs a language: ${Object.keys(languages).join(', ')}${name ? `, not "${name}"` : ''}`);
  const system = systemGiven(options);
  const tested = testedRoleOf(system, options.as);
  const file = given ?? nameForNode(`${tested.name}.${language.extension}`);
  writeNewFiles([[file, PARTY.skeletonOf(tested, language)]]);
  const filled = (command: string): string =>
    command.replace(/FILE|NAME/g, (word) => quoted(word === 'FILE' ? file : file.replace(/\.\w+$/, '')));
  const target = `${filled(language.run)} ${withOptions({ system: system.name, as: tested.name }).options}`;
  const next = [
    ...stepsBeforeNode(file),
    ...(language.build === undefined ? [] : [filled(language.build)]),
    `finality doctor party ${target}`,
    `finality test party ${target}`,
  ];
  print(`${file} is written. It speaks the wire, and its reactions are yours to write. Next:\n  ${next.join('\n  ')}`);
}
