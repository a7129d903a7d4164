/** Space-time diagrams, and what a script needs to step through them. */

export { mainEvents } from '../../../properties/results/timeline-steps.ts';
export { figureContent } from './content.ts';
export { stepMark, timelineFigure } from './figure.ts';
export { historyOf } from './history.ts';
export { lineOf } from './line.ts';
export { momentAfter } from './moment.ts';
export { isStateless, type MeaningOf, momentPanel, VERDICT_MARKS } from './panel.ts';
export { causalPast, eventsAtFirst } from './shown.ts';
export { withStateWords } from './state-words.ts';
