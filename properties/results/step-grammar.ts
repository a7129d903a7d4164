/**
 * This file joins a party's name and a phrase into the sentence of a step. Every model and every format uses these three forms:
 *
 *     pay reads the log: EMPTY            what a party does, and after a colon the result
 *     pay: reservation timer expires      an event at a party, such as the end of a timer
 *     fault: pay has its handle revoked   what the environment does to a party
 */

/** A step without a form is what a party does. */
export type StepForm = 'event' | 'fault';

/** Returns the texts before and after the name of the party. */
export const aroundParty = (form: StepForm | undefined): readonly [before: string, after: string] => [
  form === 'fault' ? 'fault: ' : '',
  form === 'event' ? ': ' : ' ',
];

export function stepText(party: string, words: string, form: StepForm | undefined): string {
  const [before, after] = aroundParty(form);
  return `${before}${party}${after}${words}`;
}
