/**
 * Writes the output of the commands: `print` writes results to stdout, and `printToStderr` writes everything else to stderr. Both first erase the
 * progress line.
 */
import { styleText } from 'node:util';
import type { TextColours } from '../../reports/index.ts';

export function print(text: string): void {
  clearProgress();
  process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
}

/** True while the terminal shows a progress line. */
let isShown = false;

function clearProgress(): void {
  if (isShown) process.stderr.write('\r\u001b[2K');
  isShown = false;
}

export function printToStderr(text: string): void {
  clearProgress();
  process.stderr.write(`${text}\n`);
}

/** Node decides whether standard output gets colours: it looks for a terminal, `FORCE_COLOR` and `NO_COLOR`. */
export function terminalColours(): TextColours {
  return {
    bold: (text) => styleText('bold', text),
    dim: (text) => styleText('dim', text),
    red: (text) => styleText('red', text),
    green: (text) => styleText('green', text),
    yellow: (text) => styleText('yellow', text),
    cyan: (text) => styleText('cyan', text),
    columns: process.stdout.columns,
  };
}

/** On a terminal, the progress line is rewritten at most ten times a second. Elsewhere, and in CI, a new line is printed at most every 5 s. */
export function progressLine(): { readonly show: (text: string) => void; readonly done: () => void } {
  const live = process.stderr.isTTY === true && process.env.CI === undefined;
  let last = 0;
  return {
    show(text) {
      const now = Date.now();
      if (live) {
        if (now - last < 100) return;
        process.stderr.write(`\r\u001b[2K${text}`);
        isShown = true;
      } else {
        if (now - last < 5_000) return;
        process.stderr.write(`${text}\n`);
      }
      last = now;
    },
    done() {
      clearProgress();
      last = 0;
    },
  };
}
