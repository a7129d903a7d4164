/**
 * The work of the separate process that runs a draft file, so that the file cannot hang or crash the command. `draft-file.ts` starts it, and sends the file's path and
 * text as JSON on stdin. The output goes to descriptor 3, line by line: `@` and the current place, `+` and the event that is tried there, and finally `=` and
 * the result as JSON.
 */
import { readFileSync, writeSync } from 'node:fs';
import { createJiti } from 'jiti';
import { xstate } from '../../../model/composite/draft-imports.ts';
import { wrapClockAndRandom } from '../../../model/machine/ambient.ts';
import { exportsForAuthors } from '../../kinds/definitions.ts';
import { compileDefinition, type DraftCompileResult, type DraftText, problemOfThrownError } from './closing.ts';

const RESULT_DESCRIPTOR = 3;

const EXPORTS_A_PROMISE: DraftCompileResult = {
  problems: [
    { pointer: '', reason: 'it exports a promise', remedy: 'export what it resolves to: await works at top level' },
  ],
};
const NO_DEFAULT_EXPORT: DraftCompileResult = {
  problems: [
    {
      pointer: '',
      reason: 'it has no default export',
      remedy:
        'write `export default defineSystem({ … })`, `export default defineProtocol({ … })`, or `export default defineDraft({ … })`',
    },
  ],
};
const NOT_DETERMINISTIC: DraftCompileResult = {
  problems: [
    {
      pointer: '',
      reason: 'it is another draft each time it is read',
      remedy: 'leave out what depends on chance, on the clock or on the surroundings',
    },
  ],
};

const say = (line: string): void => {
  for (let rest = Buffer.from(`${line}\n`); rest.length > 0;) rest = rest.subarray(written(rest));
};
/** Returns the number of bytes written, which is 0 while the pipe is full. */
function written(bytes: Uint8Array): number {
  try {
    return writeSync(RESULT_DESCRIPTOR, bytes);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return 0;
    throw error;
  }
}

const NAMED_IMPORTS = /^import \{([^}]*)\} from ['"](composite-finality|xstate)['"]/gm;

/** Loading the whole library takes a third of the time, and few files need it. In doubt, it is loaded. */
function mayNeedLibrary(source: string, authoring: object): boolean {
  const isForAuthors = (name: string): boolean => name === '' || name.startsWith('type ') || name in authoring;
  const rest = source.replace(NAMED_IMPORTS, (statement, names: string, from: string) =>
    from === 'xstate' || names.split(',').every((name) => isForAuthors(name.trim())) ? '' : statement,
  );
  return /\b(import|require)\b|\bfrom\s*['"]/.test(rest);
}

async function answer({ path, text, more, acts }: DraftText, finality: object): Promise<DraftCompileResult> {
  try {
    say('@running the file');
    const virtualModules = { 'composite-finality': finality, xstate };
    const jiti = createJiti(path, { fsCache: false, virtualModules });
    const exported = (await jiti.evalModule(text, { filename: path, async: true })) as { readonly default?: unknown };
    say('@reading what it exports');
    /** A file without a default export has one here that is made of its other exports. */
    if (!Object.keys(exported).includes('default')) return NO_DEFAULT_EXPORT;
    if (exported.default instanceof Promise) return EXPORTS_A_PROMISE;
    return compileDefinition(exported.default, { path, more, acts, say });
  } catch (error) {
    return { problems: [problemOfThrownError(error, path, text)] };
  }
}

/** Ends the process. `loadLibrary` imports the library's entry, for a file that needs more than the names for authors. */
export async function readDraftFile(loadLibrary: () => Promise<object>): Promise<never> {
  const file = JSON.parse(readFileSync(0, 'utf8')) as DraftText;
  const authoring = exportsForAuthors();
  const finality = mayNeedLibrary(file.text, authoring) ? await loadLibrary() : authoring;
  // The user's code runs with substitutes for the clocks and `Math.random`.
  wrapClockAndRandom();
  /** The file must give the same draft every time, or results could not be reproduced. */
  const first = JSON.stringify(await answer(file, finality));
  /** The file has printed its output once, so the second run is silenced. */
  process.stdout.write = () => true;
  process.stderr.write = () => true;
  const again = JSON.stringify(await answer(file, finality));
  say(`=${first === again ? first : JSON.stringify(NOT_DETERMINISTIC)}`);
  process.exit(0);
}
