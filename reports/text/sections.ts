/**
 * Cites the section of the Internet-Draft beside the id of a clause. Our copy of that text has lost its headings, and shows the number of only one
 * section: a cross reference calls compensation "Section 13". A guessed number would mislead a working group, so the other clauses get none.
 */

/** The clauses with a passage on lines 206 to 217 of our copy. */
const IN_SECTION_13 = /^CEF-(CMP-(0[2-9]|1[023])|DIG-23|OPS-04)$/;

export const clauseWithSection = (id: string): string => (IN_SECTION_13.test(id) ? `${id} (Section 13)` : id);
