/**
 * `finality init [ROLE] LANG`: copies a starter, which is a commented implementation that keeps every clause. The role `party` instead gets a skeleton that
 * is generated from the user's model.
 */

import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Command } from 'commander';
import { usageError } from '../../runs/input-error.ts';
import { pathInPackage } from '../../runs/inputs/examples.ts';
import { refuseOptionsWithoutEffect } from '../../runs/library/given.ts';
import type { ModelOptions } from '../../runs/library/tester.ts';
import { allRoles, defaultRole } from '../../runs/roles.ts';
import { writeNewFiles } from '../../runs/store/results.ts';
import { splitOffRole } from '../options/role.ts';
import { print } from '../output/terminal.ts';
import { startersFromModels } from './adapters.ts';
import { initModule } from './init-module.ts';
import { adviceForCommonJs, fileNameThatNodeRuns } from './init-names.ts';

/** The roles that have a starter. For the others, an error names an example to copy from. */
const rolesWithStarters = (): readonly string[] =>
  allRoles()
    .filter(({ starters }) => Object.keys(starters).length > 0)
    .map(({ name }) => name);

export function initCommand(): Command {
  return new Command('init')
    .usage('[options] [role] <language> [file]')
    .argument(
      '[role]',
      `what to write: ${[...rolesWithStarters(), ...startersFromModels().keys()].join(', ')} (default: sink)`,
    )
    .argument(
      '[language]',
      'python or typescript; for hooks also go or java; for a party also go; for saga also dbos, restate or temporal',
    )
    .argument('[file]', 'where to; nothing that exists is overwritten')
    .option('--module', 'for hooks in typescript: a module on SQLite with its test for vitest, and no HTTP server')
    .option('--system <file>', 'for a party: the system that is its model')
    .option('--as <role>', 'for a party: its role in that system')
    .addHelpText(
      'after',
      `
Exit codes: 0 written; 64 usage; 65 the file exists, or cannot be written.

Examples:
  finality init hooks typescript --module    # hooks.ts on SQLite, and hooks.test.ts for vitest
  finality init hooks go          # a sink in one short file: the sink kit does the protocol
  finality init python
  finality init python adapters/payment_sink.py
  finality init party go --system lease.ts --as lock    # a skeleton with the events and fields of that role
  finality init log python        # a decision log, to put your own store behind
  finality init saga dbos         # sagas on that engine; restate and temporal are others
  finality init typescript        # sink.ts for node, or sink.mts in a package that is CommonJS`,
    )
    .action(
      async (
        first: string | undefined,
        second: string | undefined,
        third: string | undefined,
        { module, ...options }: ModelOptions & { readonly module?: true },
      ) => {
        const words = [first, second, third];
        if (module && (first !== 'hooks' || second !== 'typescript'))
          throw usageError('--module is only for `finality init hooks typescript`');
        const writeSkeleton = await startersFromModels().get(first)?.();
        if (writeSkeleton !== undefined) return writeSkeleton(second, third, options);
        refuseOptionsWithoutEffect(options, 'a starter that is no party', () => true);
        if (module) return initModule(third);
        if (words[0] === 'effects')
          throw usageError('there is no starter for effects', '`finality test effects --help` shows a file to copy.');
        const { role, rest } = splitOffRole(words, ['language', 'file'], true);
        const [language = '', given] = rest;
        const { name, starters } = role;
        const starter = Object.hasOwn(starters, language) ? starters[language] : undefined;
        if (starter === undefined) {
          throw usageError(
            rolesWithStarters().includes(name)
              ? `there is no starter in "${language}"; there is ${Object.keys(starters).join(', ')}`
              : `there is no starter for the role ${name}; examples/${name === 'system' ? 'demo has a system' : 'a2a has a program'} to copy from`,
          );
        }
        const file =
          given ??
          (starter.beside === undefined ? fileNameThatNodeRuns(basename(starter.file)) : basename(starter.file));
        /** `beside` lists further files that go into the same folder. In `run` and `build`, FILE stands for the new file. */
        const others = (starter.beside ?? []).map((each) => [each, join(dirname(file), basename(each))] as const);
        const missing = others.filter(([from, to]) => !isCopy(from, to));
        const copies = [[starter.file, file] as const, ...missing];
        writeNewFiles(copies.map(([from, to]) => [to, readFileSync(pathInPackage(`starters/${from}`), 'utf8')]));
        const target = starter.run.replace('FILE', file);
        const as = target.startsWith('hooks:') ? defaultRole().name : name;
        const next = [
          ...adviceForCommonJs(file),
          ...(starter.needs === undefined ? [] : [`npm install ${starter.needs.join(' ')}`]),
          ...(starter.build === undefined ? [] : [starter.build.replace('FILE', file)]),
          `${as === defaultRole().name ? 'finality doctor' : `finality doctor ${as}`} ${target}`,
          `finality test ${as} ${target}`,
        ];
        const beside = others.length === 0 ? '' : `, beside ${others.map(([, to]) => to).join(', ')}`;
        print(`${file} is written${beside}. Next:\n  ${next.join('\n  ')}`);
      },
    );
}

/** Whether the file already has the starter's content. Two starters may share a file, which is then not written again. */
const isCopy = (starter: string, file: string): boolean =>
  existsSync(file) && readFileSync(file).equals(readFileSync(pathInPackage(`starters/${starter}`)));
