// On the core: gives reservations back half an hour later, in a sweep, and keeps that of a refused post for the operator.
import { build } from '../core.mjs';

export const createSink = build({
  ways: { name: 'sweeper', sinkId: 'sweeper', sweepMs: 30 * 60_000, keepForOperator: true },
});
