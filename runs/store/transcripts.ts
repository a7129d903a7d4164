/** The log and the messages of cases that did not pass: kept beside the failures, and printed with `--verbose`. */
import { join } from 'node:path';
import type { Transcript } from '../../conformance/process/transcript.ts';
import { oneLine } from '../../reports/index.ts';
import { FAILURES } from '../files.ts';
import { notice } from '../notices.ts';
import type { Conceal } from '../secrets.ts';
import { written } from './results.ts';

export class Transcripts {
  private readonly conceal: Conceal;
  private readonly lastWords = new Map<string, string>();
  private readonly texts = new Map<string, string>();

  constructor(conceal: Conceal) {
    this.conceal = conceal;
  }

  add(id: string, { log, messages }: Pick<Transcript, 'log' | 'messages'>): void {
    const own = this.conceal(log);
    const last = own.trimEnd().split('\n').at(-1) ?? '';
    if (last !== '' && !this.lastWords.has(last)) this.lastWords.set(last, id);
    this.texts.set(
      id,
      `# log of the target\n${own}\n# messages: > to the target, < from it\n${this.conceal(messages)}`,
    );
  }

  tell(isVerbose: boolean): void {
    if (this.texts.size === 0) return;
    for (const [id, text] of this.texts) written(join(FAILURES, `${id}.log`), text);
    for (const [words, id] of [...this.lastWords].slice(0, 3))
      notice(`in ${id} the log of the target ends with: ${oneLine(words).slice(0, 300)}`);
    if (isVerbose) for (const [id, text] of this.texts) notice(`\n${id}\n${text.split('\n').map(oneLine).join('\n')}`);
    else notice(`log and messages of ${this.texts.size} cases are in ${FAILURES}; --verbose prints them`);
  }
}
