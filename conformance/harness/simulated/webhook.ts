/** A webhook as a provider sends it: an HTTP POST to the URL that the implementation named, with two retries. */
import { timeoutSignal } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { post, reasonOf } from '../../io/http-request.ts';

const ATTEMPTS = 3;
const PATIENCE_MS = 10_000;

export async function postWebhook(url: string, event: object): Promise<void> {
  let why = '';
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    try {
      const { status } = await post(url, event, { signal: timeoutSignal(PATIENCE_MS) });
      if (status < 300) return;
      why = `HTTP ${status}`;
    } catch (error) {
      why = reasonOf(error);
    }
  }
  throw new CouldNotRun('adapter', `its webhook URL ${url} takes no event: ${why}`);
}
