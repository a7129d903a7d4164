/** `finality mutate FILE`: whether the properties of a protocol of one's own notice every piece that could be missing. */
import { mutationMatrixText } from '../../reports/index.ts';
import { usageError } from '../../runs/input-error.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import { isProtocolFile, piecesFrom } from '../../runs/inputs/subject.ts';
import { inSlices } from '../../runs/library/work.ts';
import { headerOf, OpenRun, type RunPlace } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { judgingPieces } from '../../sims/authors/protocol-pieces.ts';
import { attended } from '../output/attended.ts';
import { conclude, type Output } from '../output/conclude.ts';
import { paint } from '../output/terminal.ts';

export async function mutateProtocol(
  file: string,
  options: Output & RunPlace & { readonly maxStates: string },
): Promise<number> {
  if (!isProtocolFile(file))
    throw usageError(
      `${file}: mutate takes a protocol of one's own as its FILE (.ts or .js); a draft is named by --draft`,
    );
  refuseOverwriting(file, options);
  const mostStates = integerFrom('--max-states', options.maxStates, 1, 500_000_000);
  const { whole, incomplete } = piecesFrom(file);
  const { participants } = whole.sent.protocol;
  const settings = {
    participants,
    symmetry: true,
    deadMessages: true,
    mostStates,
    mostBytes: Number.POSITIVE_INFINITY,
  };
  const run = new OpenRun(headerOf('matrix', [file], { draft: whole.name, participants, mostStates }), options);
  const { value: result } = await attended((control) =>
    inSlices(judgingPieces(whole, incomplete, settings), (done) => `${done} of ${incomplete.length} pieces`, control),
  );
  const interrupted = result.rows.length < incomplete.length;
  const report = { kind: 'matrix', result, interrupted } as const;
  return conclude(run, report, () => mutationMatrixText(result, paint()), options);
}
