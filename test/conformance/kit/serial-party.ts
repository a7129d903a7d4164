/** A party that serves one call at a time, also those whose caller has gone. It runs on faked timers. */
export function serialParty(serviceMs: number) {
  let freeAt = 0;
  return {
    pauseFor(ms: number): void {
      freeAt = Date.now() + ms;
    },
    serve<T>(respond: () => T | Promise<T>): Promise<T> {
      freeAt = Math.max(freeAt, Date.now()) + serviceMs;
      return new Promise((resolve) => setTimeout(() => resolve(respond()), freeAt - Date.now()));
    },
  };
}

/** Counts the calls for which a caller still waits. */
export function timingOut(timeoutMs: number) {
  const calls = { open: 0, most: 0 };
  function call<T>(response: Promise<T>): Promise<T> {
    calls.most = Math.max(calls.most, ++calls.open);
    const late = new Promise<never>((_, reject) => setTimeout(() => reject(new Error('timeout')), timeoutMs));
    return Promise.race([response, late]).finally(() => calls.open--);
  }
  return { calls, call };
}
