/**
 * The sentences and table cells of a comparison that the terminal, the Markdown and the HTML share: a changed
 * transition, and the notes that qualify the answers on the claims.
 *
 * A *claim* is a guarantee that a draft promises. "The baseline" is the first draft. A *repair* is a switch by which our draft `reference` corrects the
 * Internet-Draft.
 */
import {
  BASELINE,
  type ComparisonResult,
  isUnderHonestCoordinator,
  type RepairsAnswer,
  type TransitionChange,
} from '../../properties/results/result.ts';
import { commandWithOptions } from '../evidence.ts';

export const triggerText = ({ trigger, guard }: TransitionChange): string =>
  guard === '' ? trigger : `${trigger} if ${guard}`;

const effectText = (to: string, actions: string): string =>
  [actions, to === '' ? '' : `go to ${to}`].filter((part) => part !== '').join('; ');

/** An edit often appends one action to a long list, so only the appended actions are spelled out. */
export const newActions = ({ actions, formerActions }: TransitionChange): string =>
  actions.startsWith(`${formerActions}, `) ? `as before, and then ${actions.slice(formerActions.length + 2)}` : actions;

export const TRANSITION_HEADINGS = ['machine', 'state', 'on', 'change', 'before', 'now'] as const;

export function transitionRow(transition: TransitionChange): readonly string[] {
  const { machine, change, from, to, formerTo, formerActions } = transition;
  const effect = effectText(to, newActions(transition));
  const [before, now] = change === 'removed' ? [effect, ''] : [effectText(formerTo, formerActions), effect];
  return [machine, from, triggerText(transition), change, before, now];
}

export const NO_COMMIT_NOTE =
  'The change makes a commit impossible: no child posts in any run without faults. A claim that is kept therefore says little.';

/** This is what a claim's scope begins with if the claim has lost its proof. A record has no other mark of that. */
export const PROOF_IS_LOST = 'Its proof is lost';

export const CLAUSES_TO_REWRITE_TITLE = 'Clauses to rewrite';
export const NO_CLAUSE_TO_REWRITE = 'No clause was found to be violated. The text must still describe the change.';

/** Names the properties that are proved of the baseline, but not of the changed draft. Undefined if there are none. */
export function lostProofsText({ lostProofs = [], drafts }: ComparisonResult): string | undefined {
  if (lostProofs.length === 0) return undefined;
  const names = lostProofs.map(({ property }) => property).join(', ');
  return `LOST: ${names}. Only ${drafts[BASELINE]} has them for any size and any number of faults; finality prove says why.`;
}

export function neverTakenText(transition: TransitionChange): string {
  const { machine, from, to } = transition;
  return `${machine} in ${from}, on ${triggerText(transition)}${to === '' ? '' : `, to ${to}`}. No run of these searches and proofs takes this transition, so the answers above say nothing about it.`;
}

/**
 * Answers whether the change is still atomic without our repairs of the Internet-Draft. For that check, the repairs in
 * `takenBack` were undone. Those in `remaining` are needed even without the change, and those in `setByAuthor` are a
 * part of the change. If the check has failed, `needs` names a repair that the author must propose with the change.
 */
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
  // A caveat follows the scope after a semicolon.
  const scope = detail.replace(/;|$/, ', with one honest coordinator$&');
  return `Theorem 1 and NoSplit ${verdict === 'proved' ? 'are also proved' : 'also pass'} ${reading}, ${scope}.`;
}

/**
 * A claim that the baseline already breaks cannot show what the change does. This note names such claims, and suggests
 * a comparison with a better baseline if there is one. It is undefined if the baseline keeps every claim.
 */
export function baselineNote({
  drafts,
  claims = [],
  properties,
  betterComparison,
  options,
}: ComparisonResult): { readonly text: string; readonly command?: string } | undefined {
  const isViolatedInBaseline = (id: string): boolean =>
    properties.some(({ property, verdicts }) => property === id && verdicts[BASELINE].verdict === 'violated');
  const broken = claims.filter(
    (claim) => isUnderHonestCoordinator(claim) && (claim.inBaseline === true || isViolatedInBaseline(claim.property)),
  );
  if (broken.length === 0) return undefined;
  const text = `${drafts[BASELINE]} already breaks ${broken.map(({ claim, property }) => `${claim} (${property})`).join(', ')}.`;
  if (betterComparison === undefined) return { text };
  return {
    text: `${text} ${betterComparison.advice}:`,
    command: commandWithOptions(betterComparison.command, options),
  };
}
