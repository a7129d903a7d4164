/** Agents that a model wrote from the extension's page. */
import { describePrograms } from '../describe-programs.ts';
import { MOMENT } from '../model-written-programs.ts';

const forRight = () => ({ cases: ['card', 'asked-at-once', 'killed-at-work', 'killed-in-the-reversal'] });

describePrograms('agent/fourth', {
  missed: {
    'owner-not-stored': 'strangers can then see the task too, and only those who cannot must be refused',
    'declares-during-first-call': MOMENT,
  },
  forRight,
});
describePrograms('agent/fifth', {
  missed: { 'completion-overwrites-cancel': MOMENT },
  forRight,
});
