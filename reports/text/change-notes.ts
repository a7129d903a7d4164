/** What a reader must know beside the claims of a comparison, in sentences that every format uses. */
import type { ComparisonResult, RepairsAnswer, TransitionChange } from '../../properties/results/result.ts';
import { commandWith } from '../evidence.ts';

export const triggerText = ({ trigger, guard }: TransitionChange): string =>
  guard === '' ? trigger : `${trigger} if ${guard}`;

export function neverTakenText(transition: TransitionChange): string {
  const { machine, from, to } = transition;
  return `${machine} in ${from}, on ${triggerText(transition)}${to === '' ? '' : `, to ${to}`}. No run of these searches and proofs takes this transition, so the answers above say nothing about it.`;
}

export function repairsText({ verdict, detail, takenBack, remaining, setByAuthor, needs, run }: RepairsAnswer): string {
  const all = takenBack.length + remaining.length + setByAuthor.length;
  const kept = [
    ...(remaining.length === 0 ? [] : [`keeping ${remaining.join(' and ')}`]),
    ...(setByAuthor.length === 0 ? [] : [`with ${setByAuthor.join(', ')} as the draft sets it`]),
  ];
  const reading = `with ${takenBack.length} of our ${all} repairs of the Internet-Draft taken back (${kept.join('; ')})`;
  if (needs !== undefined) {
    const { repair, ambiguity, clauses, passage, remedy } = needs;
    return `The change needs the repair ${repair}: ${run?.property} breaks ${reading}, ${detail}. The text (${ambiguity}; ${clauses.join(', ')}): ${passage} The repair: ${remedy}`;
  }
  if (verdict === 'undecided') return `Theorem 1 and NoSplit are undecided ${reading}: ${detail}.`;
  return `Theorem 1 and NoSplit ${verdict === 'proved' ? 'are also proved' : 'also pass'} ${reading}, ${detail}, with one honest coordinator.`;
}

/** Undefined if the baseline keeps every claim. */
export function baselineNote({
  drafts,
  claims = [],
  properties,
  betterComparison,
  options,
}: ComparisonResult): { readonly text: string; readonly command?: string } | undefined {
  const isViolatedInBaseline = (id: string): boolean =>
    properties.some(({ property, verdicts }) => property === id && verdicts[0].verdict === 'violated');
  const broken = claims.filter(
    ({ property, coordinator, inBaseline }) =>
      coordinator === undefined && (inBaseline === true || isViolatedInBaseline(property)),
  );
  if (broken.length === 0) return undefined;
  const text = `${drafts[0]} already breaks ${broken.map(({ claim, property }) => `${claim} (${property})`).join(', ')}.`;
  if (betterComparison === undefined) return { text };
  return { text: `${text} ${betterComparison.advice}:`, command: commandWith(betterComparison.command, options) };
}
