/**
 * A part of the table in `causes.ts`: the reasons for which a program has misread its provider, as by taking "not decided yet" for
 * a success, or by giving back a wrong amount. `why-misread.ts` chooses most of them.
 */

const WAIT = 'read the status in the answer, and report "unknown" until a lookup or a webhook shows a final one';

export const MISREAD_PROVIDER_REASONS = {
  'twice/new-key-after-error': {
    cause:
      '{call} took effect and was answered 500, which {service} stored under its key; it was then sent under a new key',
    fix: 'a 500 is no refusal, even if every repeat gets it: keep the key, and leave the order open until a webhook, a list or a person settles it',
  },
  'twice/new-key-when-busy': {
    cause: '{service} answered 409 because the first try was still running, and {call} was then sent under a new key',
    fix: '',
  },
  'twice/search-lags': {
    cause: '{lookup} did not show the first yet, because its index was behind, and {call} was sent again',
    fix: 'an empty search is no proof: send the request under a key that is the same in every try, or look it up by a list that does not lag',
  },
  'twice/key-forgotten': {
    cause: '{call} was repeated under its key after {service} had forgotten that key',
    fix: 'record the intent before the call; when you take up an open one, look it up first, and hand it to a person if that is not possible',
  },
  'twice/undecided': { cause: '{call} was answered as not decided yet, and was sent again', fix: '' },
  'left/key-busy': {
    cause: '{service} answered {call} with 409 because the first try was still running, yet {said}',
    fix: '"key in use" means "ask again": repeat the request under the same key, and report "unknown" until it is answered',
  },
  'left/undecided': { cause: '{call} was answered as not decided yet, and succeeded later, yet {said}', fix: WAIT },
  'left/undo-failed-later': {
    cause: '{call} was accepted, and did not succeed',
    fix: `${WAIT}; send a failed one again under a new key, or hand it to a person`,
  },
  'left/undo-in-part': {
    cause: '{call} gave back only {amount} of {taken}',
    fix: 'give back the amount that the provider has taken, from its answer, or name no amount',
  },
  'left/undo-wrong-amount': {
    cause: '{call} was {reply}: it asks for more than is left, or for another currency',
    fix: 'give back what the provider has taken, less earlier refunds, and check the answer',
  },
  'missing/undecided': {
    cause: '{call} was {reply} with a status that is not final, and it never took effect',
    fix: WAIT,
  },
  'webhook/twice': {
    cause: '{seen}',
    fix: "store the event's id, or the state that it leads to, in one transaction with its effect, and acknowledge a repeat without acting",
  },
  'amount/too-much': {
    cause: 'the undo names a larger amount than the provider had',
    fix: "store the amount of the provider's answer, and give back that one; do not compute it again",
  },
  'amount/parts': { cause: '{count} undos together are more than the provider had', fix: '' },
  'amount/other-currency': {
    cause: 'the undo names another currency or unit than the request that it reverses',
    fix: '',
  },
} as const;
