/** Whose chart an event is for; `memory` is what the coordinator remembers of one participant. */
export const PARTS = ['coordinator', 'memory', 'participant'] as const;
export type Part = (typeof PARTS)[number];
