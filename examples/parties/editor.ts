/** The editor of debounce.ts, as a module. It uses `setTimeout`, as a library would, and the shim reports its timers. */
import { withFakeTimers } from 'composite-finality/fake-timers';

function debounced(action: () => void, ms: number): () => void {
  let timer: NodeJS.Timeout | undefined;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(action, ms);
  };
}

export const createParty = withFakeTimers(({ send }) => ({
  event: debounced(() => send('server', { type: 'SAVE' }), 500),
}));
