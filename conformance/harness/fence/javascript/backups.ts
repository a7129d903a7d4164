/**
 * Finds out whether the user's code can get past the fence through SQLite's backup. `backup` of `node:sqlite` overwrites a file in native code. `sqlite.ts`
 * wraps it, but Node updates no import of that module. So code that was loaded before the fence may have kept the real function, and only its source text can
 * tell. That text is read through the inspector.
 */
import { summarizeThrown } from '../../../io/thrown.ts';

/** Matches an import that begins a string or a comment, and so imports nothing. */
const QUOTED_IMPORT = /(?:["'`]|\/\/) ?(?:import|const)\b[^;\n]*?node:sqlite/g;
/** Matches `backup` among the names of an import or a `require` of `node:sqlite`. */
const IMPORT_OF_BACKUP = /[{,]\s*backup\b[^{}]*\}[^;{}]{0,40}node:sqlite/;
/** Matches the name of the whole module, as in `import * as sqlite from`. vitest rewrites each import to such a name. */
const NAME_OF_MODULE = /(?<![\w$])[\w$]+(?=\s*(?:=|from|,\s*\{[^{}]*\}\s*from)[^;{}]{0,40}node:sqlite)/g;

function keepsBackup(source: string): boolean {
  if (!source.includes('node:sqlite')) return false;
  const code = source.replace(QUOTED_IMPORT, '');
  return (
    IMPORT_OF_BACKUP.test(code) || (code.match(NAME_OF_MODULE) ?? []).some((name) => code.includes(`${name}.backup`))
  );
}

function scriptWithBackup(): string | undefined {
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  const scripts = new Map<string, string>();
  session.connect();
  try {
    /** A session with its own thread responds before `post` returns. */
    session.on('Debugger.scriptParsed', ({ params: { scriptId, url } }) => scripts.set(scriptId, url));
    session.post('Debugger.enable');
    const hasBackup = (scriptId: string): boolean => {
      let source = '';
      session.post('Debugger.getScriptSource', { scriptId }, (_, result) => {
        source = result?.scriptSource ?? '';
      });
      return keepsBackup(source);
    };
    return [...scripts].find(([scriptId, url]) => url !== '' && !url.startsWith('node:') && hasBackup(scriptId))?.[1];
  } finally {
    session.disconnect();
  }
}

/** Call this once, when `backup` has been wrapped. Returns what the wrapper cannot stop, if anything. */
export function describeUnwrappedBackup(): string | undefined {
  try {
    const script = scriptWithBackup();
    return script && `\`backup\` of node:sqlite, which ${script} has imported`;
  } catch (error) {
    return `code that the test cannot read (${summarizeThrown(error).message})`;
  }
}
