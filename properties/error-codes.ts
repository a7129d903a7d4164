/** These constants name the error codes with which the Internet-Draft lets a party refuse a handle or report trouble. */

/** The act that is pending at the sink is not the act that the handle was issued for. */
export const ACT_MISMATCH = 'EF-023';
/** The handle is no authority here: it is forged, used up, or issued for another sink, child or composite. */
export const INVALID_HANDLE = 'EF-040';
/** The handle is not current: it has expired, or has been revoked. */
export const STALE_HANDLE = 'EF-041';
/** Some required children have posted, and the others never will. */
export const PARTIAL_COMMIT = 'EF-047';
/** The sink cannot reach its record of which handles are used, and so refuses every handle. */
export const CONSUME_STORE_DOWN = 'EF-081';
