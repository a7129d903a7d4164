/**
 * Digests the scripts of a test, such as a client or a probe, for its normal form. So the gate notices when such a script is edited. A script is left out if
 * the program is started from the same file, since it is then code under test.
 */
import { dirname, resolve } from 'node:path';
import { leavesOf } from '../../conformance/io/values.ts';
import { ITS_SCRIPT, type TestForm } from '../../properties/results/test-form.ts';
import { INSTALLED_PACKAGE_PATH, isFile, shellWordsOf, textOf } from './target-files.ts';
import { shortDigest } from './test-form.ts';

/** Matches the dotted path of a field that holds a command, such as `services.shop.run`. */
const COMMAND = /(^|\.)(run|client|probe|sandbox|setup|recover)$/;
/** Matches those commands that belong to the test. The others start or set up the program. */
const OF_TEST = /^(client|(effects|given|books|always|ledger)\..+)$|(probe|sandbox)$/;
/** A command also names data, which a run changes. */
const SCRIPT = /\.([cm]?[jt]s|py|rb|php|pl|(ba|z)?sh|go|java|kts?|exs|lua|sql|jq|awk|hurl|http)$/;

/** `fields` is the content of the file at `path`, or the options of a test. The result maps each command to the digest of its scripts. */
export function normalFormOfScripts(fields: object, path = '.'): TestForm {
  const here = resolve(dirname(path));
  const from = (folder: string, word: string) =>
    resolve(
      folder,
      word.replace('{here}', () => here),
    );
  const values = new Map(leavesOf(fields));
  /** A service may have a `cwd` beside its `run`. */
  const cwdOf = (command: string): string =>
    from(here, String(values.get(command.replace(/\w+$/, 'cwd')) ?? values.get('cwd') ?? '.'));
  const commands = [...values]
    .filter(([name]) => COMMAND.test(name))
    .map(
      ([name, text]) =>
        [name, shellWordsOf(String(text).replace(/^(\w+:)+/, '')).map((word) => from(cwdOf(name), word))] as const,
    );
  const program = commands.flatMap(([name, files]) => (OF_TEST.test(name) ? [] : files));
  const isScript = (file: string) =>
    isFile(file) && (SCRIPT.test(file) || (file.startsWith(here) && textOf(file).startsWith('#!')));
  return Object.fromEntries(
    commands.flatMap(([name, files]) => {
      const scripts = files.filter(
        (file) => !program.includes(file) && !INSTALLED_PACKAGE_PATH.test(file) && isScript(file),
      );
      const lines = scripts.map((file) => textOf(file).split(/\r?\n/));
      /** Policies store the command of a sandbox under this name. */
      const storedName = name.replace(/\.sandbox$/, '.run');
      return scripts.length === 0 ? [] : [[`${storedName}${ITS_SCRIPT}`, shortDigest(lines)]];
    }),
  );
}
