/** `builtin:reference` is the delegator of examples/a2a, as a process of its own, so that it is really killed. */

import { commandOfPackageProgram } from '../../../conformance/harness/process/targets/own-program.ts';
import { stdioTarget } from '../../../conformance/harness/process/targets/stdio.ts';
import type { Target } from '../../../conformance/harness/process/targets/target.ts';
import { missingLibraries } from '../../../conformance/io/libraries/optional.ts';
import { type Parsed, parsed } from '../../../model/input.ts';

const PACKAGES = ['@a2a-js/sdk', 'jose'] as const;

export function builtinDelegator(name: string): Parsed<Target> | undefined {
  if (name !== 'builtin:reference') return undefined;
  const problems = missingLibraries(PACKAGES);
  if (problems.length > 0) return { ok: false, problems };
  return parsed(
    stdioTarget(commandOfPackageProgram('examples/a2a/delegator/adapter-process.ts', 'a2a-delegator', []), name),
  );
}
