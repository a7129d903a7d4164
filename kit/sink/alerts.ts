import type { Alert, Outside } from './options.ts';

/** Tells an operator. False if that failed, so that it must be done again. */
export async function raise(outside: Outside, alert: Alert): Promise<boolean> {
  try {
    await outside.inTime(outside.alert(alert));
    return true;
  } catch (error) {
    outside.warn('an alert failed', error, { compositeId: alert.compositeId });
    return false;
  }
}
