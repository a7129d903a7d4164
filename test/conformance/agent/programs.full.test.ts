/** Agents that a model wrote from the extension's page. */
import { describePrograms } from '../describe-programs.ts';

const forRight = () => ({ cases: ['card', 'asked-at-once', 'killed-at-work', 'killed-in-the-reversal'] });

describePrograms('agent/fourth', { forRight });
describePrograms('agent/fifth', { forRight });
