/** Space-time diagrams, and what a script needs to step through them. */

export { mainEvents } from '../../../properties/results/timeline-steps.ts';
export { figureContent } from './content.ts';
export { stepNumberBadge, timelineFigure } from './figure.ts';
export { callHistoryHtml } from './history.ts';
export { eventDescription } from './line.ts';
export { stateAfterEvent } from './moment.ts';
export { eventStatePanel, isStateless, type MeaningOf, VERDICT_MARKS } from './panel.ts';
export { causalPast, initiallyShownEvents } from './shown.ts';
export { withReadableStateNames } from './state-words.ts';
