/** The result and the report of a program of a batch, from its recording. */
import { conformanceText, NO_COLOURS } from '../../../../reports/index.ts';
import { withCodes } from '../tested.ts';
import { type Batch, pathOfBatch } from './batches.ts';
import { type Judged, judge, recordingOf } from './recordings.ts';

export interface JudgedProgram extends Judged {
  readonly text: string;
}

const known = new Map<string, Promise<JudgedProgram>>();

export function judgedProgram(batch: Batch, id: string): Promise<JudgedProgram> {
  const path = pathOfBatch(batch);
  return known.getOrInsertComputed(`${path}/${id}`, async () => {
    const judged = await judge(recordingOf(path, id));
    return { ...judged, text: conformanceText(judged.result, NO_COLOURS, false) };
  });
}

/** The report as one line, with codes and facts in place of the sentences of the table of causes. */
export const reportOf = async (batch: Batch, id: string): Promise<string> => withCodes(await judgedProgram(batch, id));
