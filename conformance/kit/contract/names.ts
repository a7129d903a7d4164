/** Short texts and times that several methods of the contract have. */
import * as z from 'zod';

export const code = z.string().min(1).max(128);
/** What a target calls a reservation, an effect or a payment. */
export const ownName = z.string().min(1).max(512);
