/**
 * Reads the lines under "Not seen" from a stored plan, as codes with facts. The plans of releases up to 0.6 have only the texts of these lines (`limitations`).
 * Such a text is matched against the templates in `NOT_SEEN_TEXTS`, in which each `{name}` captures a fact. So if a template is reworded, the old text gets
 * the code `other`.
 */
import { NOT_SEEN_CODES, NOT_SEEN_TEXTS, type NotSeenLine, notSeenLine } from '../history/unseen.ts';
import type { EffectsPlan } from './plan.ts';

export const plannedUnseenOf = (plan: EffectsPlan): readonly NotSeenLine[] =>
  plan.unseen ?? plan.limitations.map(unseenOfText);

export function unseenOfText(text: string): NotSeenLine {
  // A template that is only `{text}` would match every text.
  for (const code of NOT_SEEN_CODES.filter((each) => NOT_SEEN_TEXTS[each] !== '{text}')) {
    const pattern = NOT_SEEN_TEXTS[code].replace(/[().]/g, '\\$&').replace(/\{(\w+)\}/g, '(?<$1>.*)');
    const match = new RegExp(`^${pattern}$`, 's').exec(text);
    if (match !== null) return notSeenLine(code, match.groups);
  }
  return notSeenLine('other', { text });
}
