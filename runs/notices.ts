/** Remarks that change no result. The library publishes them on a diagnostics channel, and the command prints them. */
import { channel } from 'node:diagnostics_channel';

export const NOTICES = channel('composite-finality:notice');

export const notice = (text: string): void => NOTICES.publish(text);
