/** A workflow of Temporal that charges once. */
import { proxyActivities } from '@temporalio/workflow';

const { charge } = proxyActivities({ startToCloseTimeout: '3s', retry: { initialInterval: '100ms' } });

export const pay = (order) => charge(order);
