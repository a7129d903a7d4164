/**
 * Gives each sink its act before the coordinator receives the composite: by `sink.stage`, or by an MCP tool if the system file names one. `staged` is the act
 * as the sink gets it, which a scenario may have altered after its approval.
 */

import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import type { Deployment } from './deployment.ts';
import type { WatchedComposite } from './watched-composite.ts';

/** This key of `_meta` names the child in the call of an MCP tool. */
const CHILD_META = 'composite-finality/child';

export async function stage(deployment: Deployment, composites: readonly WatchedComposite[]): Promise<void> {
  for (const { register, children } of composites)
    for (const { sink, staged } of children) {
      const names = { compositeId: register.compositeId, childId: sink.name };
      const member = deployment.member(sink.name);
      const { isError, content } = await (sink.tool === undefined
        ? deployment.callOrThrow(member, 'sink.stage', { ...names, act: staged })
        : deployment.callOrThrow(member, 'tools/call', {
            name: sink.tool,
            arguments: staged,
            _meta: { [CHILD_META]: names },
          }));
      if (isError === true)
        throw new CouldNotRun(
          'target',
          `the tool of ${sink.name} refuses its act: ${excerpt(JSON.stringify(content) ?? '')}`,
        );
    }
}
