/** How a program's reaction to one event can differ from the model's. */

export const PARTY_RULES = {
  'PARTY-STATE': 'After each event, the state and the fields that a party reports are those of its machine.',
  'PARTY-MESSAGES': 'At each event a party sends the messages that its machine sends, and no others.',
  'PARTY-TIMERS': 'At each event a party starts and cancels the timers that its machine does.',
  'PARTY-PROMISES':
    'At each event a party starts and gives up the promises that its machine does, with the same inputs.',
} as const;
export type PartyRule = keyof typeof PARTY_RULES;

/** `model` and `program` say what each has done in this respect, as in `sends RECEIPT to shop` or `taken = 5`. */
export interface Difference {
  readonly rule: PartyRule;
  readonly model: string;
  readonly program: string;
}
