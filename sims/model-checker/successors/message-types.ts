/** The types of messages that steps send, as bits. A link forgets nothing, so a state does not show what is sent again. */
import type { Message } from '../../../model/outputs.ts';
import { type PartialStep, ROLES } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

/** Further types share a bit, which can only make more cycles fair. */
const BITS = 30;

export class Traffic {
  private readonly reactions: Reactions;
  private readonly types: string[] = [];

  constructor(reactions: Reactions) {
    this.reactions = reactions;
  }

  bitOf({ type }: Message): number {
    if (!this.types.includes(type)) this.types.push(type);
    return 1 << (this.types.indexOf(type) % BITS);
  }

  sentIn({ took }: PartialStep): number {
    let sent = 0;
    for (const row of took) {
      const role = ROLES[row % ROLES.length];
      if (role !== 'child' && role !== 'leg') continue;
      for (const output of this.reactions[role].outputs[Math.floor(row / ROLES.length)] ?? [])
        if (output.type === 'send') sent |= this.bitOf(output.message);
    }
    return sent;
  }
}
