/** A workflow of Temporal that charges once. */
import { proxyActivities } from '@temporalio/workflow';

/** The tests run in real time. A shorter timeout would fire on a busy machine, and add a call to the run without faults. */
const { charge } = proxyActivities({ startToCloseTimeout: '30s', retry: { initialInterval: '100ms' } });

export const pay = (order) => charge(order);
