/** Reports a problem at a path of the effects file if `isWrong` is true, and otherwise does nothing. */
export type Problem = (isWrong: boolean, path: readonly PropertyKey[], reason: string, remedy: string) => void;
