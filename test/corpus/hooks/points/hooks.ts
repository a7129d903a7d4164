import type { CreateHooks } from 'composite-finality';
import { PointsClient } from './client.js';
export const createHooks: CreateHooks = ({ providerUrl }) => {
  const api = new PointsClient(providerUrl);
  return {
    async reserve({ key, act }) {
      const { state } = await api.call('PUT', ['holds', key], { member: act.account, points: act.amount });
      return state === 'held' ? 'done' : 'refused';
    },
    post: async ({ key }) => ((await api.call('POST', ['holds', key, 'redeem'])).state === 'redeemed' ? 'done' : 'refused'),
    async release({ key }) { await api.call('POST', ['holds', key, 'cancel']); return 'done'; },
    lookup: async ({ key }) => ((await api.call('GET', ['holds', key])).state === 'redeemed' ? 'done' : 'absent'),
  };
};
