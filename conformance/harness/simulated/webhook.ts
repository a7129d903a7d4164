/**
 * Sends a webhook to the target as a provider would: an HTTP POST to the URL that the target has named, with two retries. If all three attempts fail, the case
 * ends without a verdict, and the user's adapter is blamed.
 */
import { timeoutSignal } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { httpPostJson, reasonOfFetchError } from '../../io/http-request.ts';

const ATTEMPTS = 3;
const TIMEOUT_MS = 10_000;

export async function postWebhook(url: string, event: object): Promise<void> {
  let why = '';
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    try {
      const { status } = await httpPostJson(url, event, { signal: timeoutSignal(TIMEOUT_MS) });
      if (status < 300) return;
      why = `HTTP ${status}`;
    } catch (error) {
      why = reasonOfFetchError(error);
    }
  }
  throw new CouldNotRun('adapter', `its webhook URL ${url} takes no event: ${why}`);
}
