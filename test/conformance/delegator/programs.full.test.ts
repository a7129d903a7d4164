/** Delegators behind stdio that a model wrote from the contract's page. */
import { describePrograms } from '../describe-programs.ts';

describePrograms('delegator/fifth', {
  missed: { 'outbox-message-id': 'an unanswered question that is sent again as it is counts as the same attempt' },
  forRight: (seed) => ({ searchOnly: true, runs: 12, seed }),
});
