/** The plans of releases up to 0.6 have only the texts of the lines under "Not seen". */
import { CODES, TEXTS, type Unseen, unseen } from '../history/unseen.ts';
import type { EffectsPlan } from './plan.ts';

export const plannedUnseenOf = (plan: EffectsPlan): readonly Unseen[] =>
  plan.unseen ?? plan.limitations.map(unseenOfText);

export function unseenOfText(text: string): Unseen {
  for (const code of CODES.filter((each) => TEXTS[each] !== '{text}')) {
    const pattern = TEXTS[code].replace(/[().]/g, '\\$&').replace(/\{(\w+)\}/g, '(?<$1>.*)');
    const match = new RegExp(`^${pattern}$`, 's').exec(text);
    if (match !== null) return unseen(code, match.groups);
  }
  return unseen('other', { text });
}
