/** Wrong from the third crash on: a child in a crash loop gives its reservation up. */
import { branchesOf, defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

const crashesOf = ({ context }: { readonly context: object }): number => Object(context).crashes ?? 0;

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const branches = branchesOf(PREPARED, 'CRASH');
        for (const { actions } of branches) actions.push(assign({ crashes: (args) => crashesOf(args) + 1 }));
        branches.unshift({
          guard: (args) => crashesOf(args) === 2,
          target: '#child.RELEASED',
          actions: [outputs.observe({ type: 'dropped' })],
        });
      }),
  },
});
