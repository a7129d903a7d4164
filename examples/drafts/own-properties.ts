/** The reference, with three properties of one's own. */
import { always, defineDraft, leadsTo, sometimes } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  properties: {
    recorded: always(
      ({ child, log }) => log.some((it) => it.matches('COMMIT')) || !child.some((it) => it.matches('EFFECTUATED')),
      'No child has posted unless the log holds COMMIT.',
    ),
    leaves: leadsTo(
      ({ child }) => child.some((it) => it.hasTag('in_hold')),
      ({ child }) => !child.some((it) => it.hasTag('in_hold')),
    ),
    commits: sometimes(({ head }) => head.some((it) => it.matches('EFFECTUATED'))),
  },
});
