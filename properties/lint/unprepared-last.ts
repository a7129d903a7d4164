import { childPointer, isStrict, type LintRule, mistakesOfChildren } from './finding.ts';

/**
 * CEF-PRE-14: one sink that cannot prepare can post last. With a second one, every order leaves a window for a split.
 */
export const unpreparedLast: LintRule = {
  id: 'unprepared-last',
  level: 'SHOULD',
  clauses: ['CEF-PRE-14'],
  check: (document) => {
    if (isStrict(document)) return [];
    const first = document.children.findIndex(({ required, sink }) => required && sink.no_prepare);
    return mistakesOfChildren(document, ({ child_id, required, sink }, index) => {
      if (!required || !sink.no_prepare || index === first) return undefined;
      const other = document.children[first]?.child_id ?? '';
      return {
        pointer: childPointer(index, 'sink', 'no_prepare'),
        message: `Neither "${other}" nor "${child_id}" can prepare, and only one of them can be posted last.`,
        remedy: 'Expect COMPENSATING after the first of them has posted, or make one of them optional.',
      };
    });
  },
};
