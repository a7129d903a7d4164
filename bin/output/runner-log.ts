/**
 * GitHub's runner obeys a line of the log that begins with `::name::`, also after blanks, or that has `##[` anywhere. Reports quote
 * what a tested program has printed, and a module under test writes to the same streams, so all that is written is defused.
 */

const LINE_COMMAND = /(?<=^[\s\u0085]*)::(?=[\w-]+(?: .*)?::)/gm;
const INLINE_COMMAND = /##\[/g;

/** Escapes every workflow command in a text. JSON and markup get escapes that keep their meaning, and other text gets a backslash. */
export function withGitHubCommandsEscaped(text: string): string {
  const [first] = /\S/.exec(text) ?? [];
  if (first === '<') return text.replace(LINE_COMMAND, '&#58;:').replace(INLINE_COMMAND, '##&#91;');
  const bracket = first === '{' || first === '[' ? '\\u005b' : '\\[';
  return text.replace(LINE_COMMAND, '\\::').replace(INLINE_COMMAND, `##${bracket}`);
}

/** True while we write our own workflow commands, which must not be defused. */
let isOwn = false;

/** Calls `write` with the guard turned off, so that the runner obeys the commands that it writes. */
export function allowingGitHubCommands(write: () => void): void {
  isOwn = true;
  try {
    write();
  } finally {
    isOwn = false;
  }
}

/** `--ci none` only turns the annotations off: the runner still reads the log. */
const isReadByRunner = (): boolean => process.env.GITHUB_ACTIONS === 'true' || process.env.FINALITY_CI === 'github';

export function escapeGitHubCommandsInOutput(): void {
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream);
    stream.write = (chunk: string | Uint8Array, ...rest: readonly unknown[]): boolean =>
      Reflect.apply(write, stream, [isOwn || !isReadByRunner() ? chunk : defusedChunk(chunk), ...rest]);
  }
}

/** Latin-1 keeps every byte, also of a character that the chunk cuts in two. */
const defusedChunk = (chunk: string | Uint8Array): string | Uint8Array =>
  typeof chunk === 'string'
    ? withGitHubCommandsEscaped(chunk)
    : Buffer.from(withGitHubCommandsEscaped(Buffer.from(chunk).toString('latin1')), 'latin1');
