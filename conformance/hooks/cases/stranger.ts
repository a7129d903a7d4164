/**
 * A check for hooks over HTTP, which every user of the machine can reach. It repeats the calls of a case without the header
 * `Finality-Secret`, and with a wrong one. Hooks that respond to such a call with an outcome get a warning.
 */
import { timeoutSignal } from '../../io/clock.ts';
import { httpHookTransport, SECRET_VARIABLE } from '../../kit/hooks/wire.ts';
import type { HooksTrial } from '../trial/trial.ts';

const LIMIT_MS = 10_000;
/** `lookUp` comes first, so that hooks which check nothing get no call that could change their books. */
const HOOKS = ['lookUp', 'post', 'release', 'reserve'] as const;
const WRONG_SECRETS = [
  { secret: undefined, how: 'without the header Finality-Secret' },
  { secret: 'not-the-secret', how: 'with a wrong Finality-Secret' },
] as const;

/** A caller without the secret does not know the user and the password of the hooks' URL. */
const withoutLogin = (url: string): string => Object.assign(new URL(url), { username: '', password: '' }).href;

export async function callWithoutSecret(trial: HooksTrial): Promise<void> {
  const { speaksStdio, ownRoutes } = trial.setup.program;
  const url = await trial.driver.fixture.connection.start();
  const isInJavaScript = url === '';
  if (isInJavaScript || speaksStdio || ownRoutes !== undefined) return;
  for (const hook of HOOKS) {
    const order = trial.driver.history.calls.findLast((call) => call.hook === hook)?.order;
    if (order === undefined) continue;
    for (const { secret, how } of WRONG_SECRETS) {
      const send = httpHookTransport(
        async () => withoutLogin(url),
        () => secret,
      );
      /** A status that is no outcome, such as 401, makes `send` throw. */
      const response = await send(hook, order.call, timeoutSignal(LIMIT_MS)).catch(() => undefined);
      if (response === undefined || response.outcome === 'not now') continue;
      return trial.remark(
        'obeys-any-caller',
        `the hook ${hook.toLowerCase()} has responded "${response.outcome}" to a call ${how}, so anyone who reaches its port can call it. Respond with 401 unless that header equals the variable ${SECRET_VARIABLE}, as the starters do`,
      );
    }
  }
}
