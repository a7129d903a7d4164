/** The schemas of short strings that several methods of the contract have. */
import * as z from 'zod';

/** A reason code, or a short name such as that of a sink. */
export const shortCodeSchema = z.string().min(1).max(128);
/** An id or a key that the target chooses for a reservation, an effect or a payment. */
export const targetChosenIdSchema = z.string().min(1).max(512);
