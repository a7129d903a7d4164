/** Texts as single words of a shell. */

export const shellWord = (text: string): string =>
  /^[\w:./@=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** The name of a draft or a system, which may be a path, in a command that a report prints. */
export const draftWord = (name: string): string => (/^[\w:./+,=@-]+$/.test(name) ? name : shellWord(name));
