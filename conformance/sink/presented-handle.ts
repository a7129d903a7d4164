/** Reads a handle as it was sent to the sink. A case may send any value as a handle, also null or a string. */
import { isObject } from '../io/values.ts';

/** Returns a field of the handle as a string. A missing field gives "undefined", which matches no id or digest. */
export const handleField = (handle: unknown, name: 'handleId' | 'compositeId' | 'childId' | 'actDigest'): string =>
  String(isObject(handle) ? handle[name] : undefined);

export const handleIdOf = (handle: unknown): string => handleField(handle, 'handleId');
