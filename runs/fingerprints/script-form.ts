/** The scripts that drive a program or read its books are a part of the test, unless the program is started from the same file. */
import { dirname, resolve } from 'node:path';
import { leavesOf } from '../../conformance/io/values.ts';
import { ITS_SCRIPT, type TestForm } from '../../properties/results/test-form.ts';
import { INSTALLED, isFile, textOf, wordsOf } from './target-files.ts';
import { shortDigest } from './test-form.ts';

const COMMAND = /(^|\.)(run|client|probe|sandbox|setup|recover)$/;
const OF_TEST = /^(client|(effects|given|books|always|ledger)\..+)$|(probe|sandbox)$/;
/** A command also names data, which a run changes. */
const SCRIPT = /\.([cm]?[jt]s|py|rb|php|pl|(ba|z)?sh|go|java|kts?|exs|lua|sql|jq|awk|hurl|http)$/;

/** `members`: of the file at `path`, or of the options. */
export function formOfScripts(members: object, path = '.'): TestForm {
  const here = resolve(dirname(path));
  const from = (folder: string, word: string) =>
    resolve(
      folder,
      word.replace('{here}', () => here),
    );
  const values = new Map(leavesOf(members));
  /** A service may have a `cwd` beside its `run`. */
  const cwdOf = (command: string): string =>
    from(here, String(values.get(command.replace(/\w+$/, 'cwd')) ?? values.get('cwd') ?? '.'));
  const commands = [...values]
    .filter(([name]) => COMMAND.test(name))
    .map(
      ([name, text]) =>
        [name, wordsOf(String(text).replace(/^(\w+:)+/, '')).map((word) => from(cwdOf(name), word))] as const,
    );
  const program = commands.flatMap(([name, files]) => (OF_TEST.test(name) ? [] : files));
  const isScript = (file: string) =>
    isFile(file) && (SCRIPT.test(file) || (file.startsWith(here) && textOf(file).startsWith('#!')));
  return Object.fromEntries(
    commands.flatMap(([name, files]) => {
      const scripts = files.filter((file) => !program.includes(file) && !INSTALLED.test(file) && isScript(file));
      const lines = scripts.map((file) => textOf(file).split(/\r?\n/));
      /** Policies store the command of a sandbox under this name. */
      const storedName = name.replace(/\.sandbox$/, '.run');
      return scripts.length === 0 ? [] : [[`${storedName}${ITS_SCRIPT}`, shortDigest(lines)]];
    }),
  );
}
