/** Wrong: a sink does not post an act that has expired, although COMMIT is recorded and the other sink has posted. */
import { expiry } from './expiry.ts';

export default expiry(true);
