/** The tests of a sink for a test runner. */

import type { CreateTarget } from '../../process/targets/in-process.ts';
import type { Target } from '../../process/targets/target.ts';
import { type DescribeOptions, describeConformance } from '../../runner/describe.ts';
import { SINK } from './role.ts';

export const describeSinkConformance = (sink: CreateTarget | Target, options: DescribeOptions): void =>
  describeConformance(SINK, sink, options);
