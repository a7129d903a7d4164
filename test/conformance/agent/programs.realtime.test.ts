/** Agents that a model wrote from the extension's page. */
import { describePrograms } from '../describe-programs.ts';

const forRight = () => ({ cases: ['card', 'asked-at-once', 'killed-at-work', 'killed-in-the-reversal'] });

for (const batch of ['agent/fourth', 'agent/fifth']) describePrograms(batch, { forRight });
