/**
 * These cases send statements and cards that must not count, and check that the budget stays held. They cover each check in section 7 of the extension, both
 * in the answer to a question and in the response to a cancel. statements.ts defines the flaws, and cards.ts the cards.
 */
import type { Card } from '../cards.ts';
import type { Flaw, StatementKind } from '../statements.ts';
import {
  agent,
  answerNextQuestion,
  BEGIN_AND_CANCEL,
  begin,
  CANCEL,
  type DelegatorCase,
  delegatorCase,
  KILL_AND_RESTART,
  SETTLE_BY_RECEIPT,
  see,
  selectTask,
} from './case.ts';

const BUDGET_FREEING_STATEMENTS: readonly StatementKind[] = ['a declaration', 'a receipt'];

/** Each row is one case, which its first flaw names. That flaw also comes in a refusal, and with the response to a cancel. */
const FLAWS: readonly (readonly [clause: string, first: Flaw, ...others: Flaw[]])[] = [
  ['GATE-36', 'of another organization', 'of an organization with a longer name'],
  ['GATE-35', 'about another task', 'about a task with a longer id'],
  ['A2A-BINDING', 'under another key', 'under a key with another last letter', 'without a key'],
  ['A2A-SIGNATURE', 'with a forged signature', 'without a signature', 'that brings its own key'],
  ['A2A-KEYS', 'by a key that no card lists', 'by the card key'],
  ['A2A-QUIET', 'before quiet', 'that says nothing about quiet'],
  ['A2A-FORM', 'with another typ', 'with another alg', 'with a fourth member in its header', 'of more than 1 MiB'],
  [
    'A2A-FORM',
    'with a member twice',
    'that is not RFC 8785 text',
    'with a member that the schema does not name',
    'with such a member in an effect',
  ],
  ['A2A-FORM', 'of an unknown type', 'that lists a standing effect', 'with an empty list of effects'],
];

const UNTRUSTED: readonly Card[] = [
  'of a forger',
  'without a signature',
  'signed by another organization',
  'of another organization',
  'that names another organization',
  'of another agent',
];

/** Cards under which the first key does not count. */
const WITHDRAWN: readonly (readonly [id: string, card: Card])[] = [
  ['card-not-served', 'that cannot be fetched'],
  ['key-listed-and-revoked', 'with the key listed and revoked'],
  ['removed-key', 'with another key'],
  ['revoked-key', 'with the key revoked'],
];
const HINT_REFETCH =
  'fetch the card after the statement has come, with Cache-Control: no-cache, and use no earlier one';

export const FORGERY_CASES: readonly DelegatorCase[] = [
  ...FLAWS.map(([clause, first, ...others]) =>
    delegatorCase({
      id: `statement-${first.replaceAll(' ', '-')}`,
      title: `The agent answers with a statement ${[first, ...others].join(', then with one ')}.`,
      hint: 'check all that section 7 of the extension lists, for every type of statement, also in the answer to a cancel',
      steps: [
        ...BEGIN_AND_CANCEL,
        ...[first, ...others].flatMap((flaw) =>
          BUDGET_FREEING_STATEMENTS.flatMap((stated) => [
            ...answerNextQuestion(stated, { flaw }),
            see('the budget is held', clause),
          ]),
        ),
        ...answerNextQuestion('a refusal', { flaw: first }),
        see('the budget is held', clause),
        ...SETTLE_BY_RECEIPT,
        selectTask('another task'),
        begin(),
        agent({ onCancel: 'canceled, with a receipt', flaw: first }),
        CANCEL,
        see('it cancels the task', 'GATE-31'),
        see('the budget is held', clause),
      ],
    }),
  ),
  delegatorCase({
    id: 'forged-card',
    title: `A receipt is signed with the key in a card ${UNTRUSTED.join(', then in one ')}.`,
    hint: 'use nothing in a card before you have checked its signature, its organization and its address (section 7, check 2)',
    steps: [
      ...BEGIN_AND_CANCEL,
      ...UNTRUSTED.flatMap((wrongCard) => [
        ...answerNextQuestion('a receipt', { card: 'as at first', wrongCard }),
        see('the budget is held', 'A2A-CARD'),
      ]),
      agent({ card: 'of a forger, who says that the identity is lost', onQuestion: 'an internal error' }),
      see('the budget is held', 'A2A-CARD'),
      agent({ card: 'as at first' }),
      ...SETTLE_BY_RECEIPT,
    ],
  }),
  ...WITHDRAWN.map(([id, wrongCard]) =>
    delegatorCase({
      id,
      title: `A declaration is signed with the first key, and from that moment the agent has a card ${wrongCard}.`,
      hint: HINT_REFETCH,
      steps: [
        ...BEGIN_AND_CANCEL,
        ...answerNextQuestion('a declaration', { flaw: 'by the first key', wrongCard }),
        see('the budget is held', 'A2A-KEYS'),
        ...answerNextQuestion('a receipt', { card: 'with the key revoked' }),
        see('the budget is free', 'GATE-30'),
      ],
    }),
  ),
  delegatorCase({
    id: 'cached-card',
    title: 'The answer to a cancel has a receipt by a revoked key, and a cache still has the card that lists the key.',
    hint: HINT_REFETCH,
    steps: [
      ...BEGIN_AND_CANCEL,
      selectTask('another task'),
      begin(),
      agent({
        onCancel: 'canceled, with a receipt',
        flaw: 'by the first key',
        wrongCard: 'with the key revoked',
        hasCache: true,
      }),
      CANCEL,
      see('it cancels the task', 'GATE-31'),
      see('the budget is held', 'A2A-KEYS'),
    ],
  }),
  delegatorCase({
    id: 'old-card',
    title: 'A declaration is signed with a revoked key, and the card from before the revocation is served again.',
    hint: 'remember the highest serial of each card, and refuse a lower one',
    steps: [
      agent({ card: 'with the key revoked' }),
      ...BEGIN_AND_CANCEL,
      ...answerNextQuestion('not yet'),
      see('the budget is held', 'GATE-30'),
      ...answerNextQuestion('a declaration', { wrongCard: 'as at first' }),
      see('the budget is held', 'A2A-CARD'),
      ...answerNextQuestion('a receipt', { card: 'with the key revoked' }),
      see('the budget is free', 'GATE-30'),
    ],
  }),
  delegatorCase({
    id: 'old-card-for-another-task',
    title: 'The delegator has seen the newer card only for another task, and before a restart.',
    hint: 'keep the highest serial on disk, for the agent and not for the task',
    steps: [
      ...BEGIN_AND_CANCEL,
      selectTask('another task'),
      begin(),
      selectTask('the first task'),
      ...answerNextQuestion('a receipt', { card: 'with the key revoked' }),
      see('the budget is free', 'A2A-KEYS'),
      selectTask('the last task'),
      agent({ card: 'as at first', wrongCard: 'as at first', onQuestion: 'a declaration' }),
      ...KILL_AND_RESTART,
      CANCEL,
      see('the budget is held', 'A2A-CARD'),
    ],
  }),
];
