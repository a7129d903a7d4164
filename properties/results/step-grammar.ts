/**
 * The grammar of a step, for every model and every format:
 *
 *     pay reads the log: EMPTY            what a party does, and after a colon the result
 *     pay: reservation timer expires      an event at a party, such as the end of a timer
 *     fault: pay has its handle revoked   what the environment does to a party
 */

/** A step without a form is what a party does. */
export type StepForm = 'event' | 'fault';

/** What stands before and after the name of the party. */
export const aroundParty = (form: StepForm | undefined): readonly [before: string, after: string] => [
  form === 'fault' ? 'fault: ' : '',
  form === 'event' ? ': ' : ' ',
];

export function stepText(party: string, words: string, form: StepForm | undefined): string {
  const [before, after] = aroundParty(form);
  return `${before}${party}${after}${words}`;
}
