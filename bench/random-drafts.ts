/**
 * Draws drafts, and prints what became of them: `npm run bench -- random-drafts COUNT [SEED]`. It goes on after a contradiction, and
 * ends with exit code 1 if there was one.
 */
import '../package/parts.ts';
import * as fc from 'fast-check';
import { type DrawnDraft, drawnDraft } from '../test/sims/prover/generated/drafts.ts';
import { opinionsOn } from '../test/sims/prover/generated/engines.ts';

const [count = '500', seed = '1'] = process.argv.slice(2);
const outcomes = { proved: 0, refuted: 0, neither: 0, refused: 0, contradicted: 0 };
const drafts = await fc.sample<DrawnDraft>(drawnDraft, {
  numRuns: Number(count),
  seed: Number(seed),
  plugins: [fc.unbiased()],
});
for (const [index, draft] of drafts.entries()) {
  const { outcome, contradictions } = opinionsOn(draft);
  outcomes[outcome]++;
  if (contradictions.length === 0) continue;
  outcomes.contradicted++;
  process.stdout.write(`draft ${index}: ${contradictions.join('; ')}\n${JSON.stringify(draft)}\n`);
}
process.stdout.write(`${JSON.stringify(outcomes)}\n`);
process.exitCode = outcomes.contradicted === 0 ? 0 : 1;
