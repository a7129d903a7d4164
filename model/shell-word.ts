/** Quotes texts for a POSIX shell, so that a user can paste the commands that reports print. */

/** Returns the text as one word of a command. It gets single quotes unless all its characters are harmless. */
export const shellWord = (text: string): string =>
  /^[\w:./@=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** Like `shellWord`, for the name of a draft or a system, in which `+` and `,` need no quotes either. */
export const shellWordOfDraftName = (name: string): string => (/^[\w:./+,=@-]+$/.test(name) ? name : shellWord(name));
