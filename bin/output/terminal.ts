/** Standard output, standard error and colours. */
import pc from 'picocolors';
import type { Paint } from '../../reports/index.ts';

export function print(text: string): void {
  clearProgress();
  process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
}

/** Whether a progress line stands on the terminal. */
let isShown = false;

function clearProgress(): void {
  if (isShown) process.stderr.write('\r\u001b[2K');
  isShown = false;
}

export function note(text: string): void {
  clearProgress();
  process.stderr.write(`${text}\n`);
}

/** Colours where a person looks, or where FORCE_COLOR asks for them; never with NO_COLOR. */
export function paint(): Paint {
  const { bold, dim, red, green, yellow, cyan } = pc.createColors(
    pc.isColorSupported && (process.stdout.isTTY === true || process.env.FORCE_COLOR !== undefined),
  );
  return { bold, dim, red, green, yellow, cyan, columns: process.stdout.columns };
}

/** One line that rewrites itself on a terminal, and a plain line now and then elsewhere. */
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
