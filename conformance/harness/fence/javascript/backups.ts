/**
 * Finds out whether the user's code can get past the fence through SQLite's backup. `backup` of `node:sqlite` overwrites a file in native code. `sqlite.ts`
 * wraps it, but Node updates no import of that module. So code that was loaded before the fence may have kept the real function, and only its source text can
 * tell. That text is read through the inspector.
 */
import { summarizeThrown } from '../../../io/thrown.ts';

/** Matches `backup` among the names of an import or a `require` of `node:sqlite`, or as a property, which is also how vitest rewrites an import. */
const USE_OF_BACKUP = String.raw`[{,]\s*backup\b[^{}]*\}[^;{}]{0,40}node:sqlite|\w\.backup\b`;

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
      return source.includes('node:sqlite') && new RegExp(USE_OF_BACKUP).test(source);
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
