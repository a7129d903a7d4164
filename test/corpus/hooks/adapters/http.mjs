import { bodyOf, clientOf, isLive, isOver } from './client.mjs';

export const httpHooks = (variant) => ({ providerUrl }) => {
  const send = clientOf(providerUrl, 3);
  const find = async (key) => bodyOf(await send('GET', `/references/${key}`)).hold;
  return {
    async reserve({ key, act: { account, amount }, seconds }) {
      const known = await find(key);
      if (known) return isLive(known) ? 'done' : 'refused';
      const minutes = (variant === 'minutes-floor' ? Math.floor : Math.ceil)(seconds / 60);
      const idempotencyKey = variant === 'key-per-attempt' ? undefined : key;
      const response = await send('POST', '/holds', { reference: key, account, amount, minutes }, idempotencyKey);
      return response.status !== 402 && isLive(bodyOf(response).hold) ? 'done' : 'refused';
    },
    async post({ key }) {
      const hold = await find(key);
      if (!hold) return 'refused';
      if (hold.state === 'captured') return 'done';
      const response = await send('POST', `/holds/${hold.id}/capture`, {}, `${key}-capture`);
      if (variant === 'conflict-is-refused' ? response.status === 409 : isOver(response)) return 'refused';
      if (response.body.error !== 'already_captured') bodyOf(response);
      return 'done';
    },
    async release({ key }) {
      const { hold } = bodyOf(await send('POST', `/references/${key}/close`, {}, `${key}-close`));
      if (!hold) return 'done';
      const response = await send('POST', `/holds/${hold.id}/void`, {}, `${key}-void`);
      if (variant !== 'release-ignores-status') bodyOf(response);
      return 'done';
    },
    async lookup({ key }) {
      const response = await send('GET', `/references/${key}`);
      if (variant === 'lookup-not-ok-absent' && !response.ok) return 'absent';
      return bodyOf(response).hold?.state === 'captured' ? 'done' : 'absent';
    },
  };
};
