/** Where results can be annotated: values of `--ci` and FINALITY_CI. */
export const CI_NAMES = ['github', 'none'] as const;
