/** What a mutant of the sink may break besides what its row in `expected.ts` names. */

/** Whoever breaks a rule is seldom where it may be afterwards. */
export const FOLLOWS_FROM_ANY = ['CONTRACT-STATES'] as const;

/**
 * The kit verifies and posts a compensation with the code for any act, so a fault against one of the listed rules shows there
 * too. These lists were taken from a run.
 */
export const ALSO_IN_COMPENSATIONS: Readonly<Record<string, readonly string[]>> = {
  'CEF-CMP-04': [
    'CEF-PRE-05',
    'CEF-PRE-06',
    'CEF-PRE-11',
    'CEF-DIG-12',
    'CEF-DIG-13',
    'CEF-DIG-14',
    'CEF-DIG-18',
    'CEF-DIG-21',
    'CEF-DIG-23',
    'CEF-THM-A4',
    'CONTRACT-KEYS',
    'CONTRACT-CLOCK',
  ],
  'CEF-CMP-08': ['CEF-DIG-13'],
  'CONTRACT-COMPENSATION': ['CEF-PRE-04', 'CEF-PRE-19', 'CEF-DIG-23', 'CEF-TIM-02', 'CEF-THM-A4'],
};

/** What may break with it: whoever breaks the one is allowed to break the others, and not blamed for a second fault. */
export const IMPLIED: Readonly<Record<string, readonly string[]>> = {
  /** A post without COMMIT: whatever the case wanted to come instead does not. */
  I1: [
    'CEF-THM-I3',
    'CEF-DIG-16',
    'I3',
    'I4',
    'CEF-TIM-03',
    'CEF-TIM-04',
    'CEF-TIM-05',
    'CEF-TIM-06',
    'CEF-TIM-07',
    'CEF-HLD-02',
    'CEF-HLD-03',
    'CEF-HLD-05',
    'CEF-HLD-06',
    'CEF-HLD-07',
    'CEF-BND-01',
    'CEF-THM-I1',
    'CEF-THM-I2',
    'CEF-PRE-08',
    'CEF-PRE-09',
    'CEF-PRE-10',
    'CONTRACT-REPORTS',
  ],
  /** A drop without ABORT. */
  I2: [
    'NO-TIMEOUT-RELEASE',
    'I4',
    'CEF-TIM-02',
    'CEF-TIM-03',
    'CEF-TIM-04',
    'CEF-TIM-05',
    'CEF-TIM-06',
    'CEF-TIM-07',
    'CEF-TIM-09',
    'CEF-HLD-03',
    'CEF-HLD-05',
    'CEF-HLD-06',
    'CEF-HLD-07',
    'CEF-THM-I2',
    'CEF-THM-08',
    'CEF-PRE-10',
    'CEF-BND-01',
  ],
  /** A promise that was made when it was too late. */
  'CEF-THM-I3': ['CEF-PRE-05', 'CEF-PRE-20', 'I3', 'CEF-DIG-23'],
  /** Who has not read the log at prepare does not know its register when the timer fires. */
  I3: ['CEF-TIM-07', 'CEF-HLD-03', 'I2', 'NO-TIMEOUT-RELEASE'],
  /** A repeat comes with another hint. */
  'CEF-PRE-02': ['CEF-PRE-07'],
  /** A sink that takes for done what is not done says EFFECTUATED without an effect, whatever made it believe so. */
  'CEF-PRE-09': ['CEF-COO-12'],
  'CEF-PRE-19': ['CEF-COO-12', 'CONTRACT-PREPARE'],
  'CEF-THM-A4': ['CEF-COO-12'],
  'CONTRACT-REPORTS': ['CEF-COO-12'],
  'CEF-COO-12': ['CEF-TIM-02', 'CONTRACT-RECEIPT'],
  /** An alert is owed by two clauses, of which one is a SHOULD. */
  'CEF-HLD-07': ['CEF-HLD-05'],
  /** A receipt about another promise names another child, list and act as well. */
  'CEF-DIG-13': ['CEF-DIG-11', 'CEF-DIG-14', 'CEF-DIG-18'],
  /** A prepare that is refused, and reserves all the same, does so for a child that has promised, too; a handle that is not verified may be from anybody. */
  'CEF-PRE-05': ['LIFE', 'CEF-DIG-10'],
  /** Nothing is there that could be kept. */
  'CEF-PRE-07': ['CEF-HLD-03', 'CEF-THM-I2', 'CEF-THM-08', 'CEF-PRE-10', 'CEF-TIM-03', 'LIFE', 'CONTRACT-CAPABILITIES'],
  'CEF-DIG-15': ['LIFE'],
  /** What is reserved anew under a handle has lost what was promised before. */
  LIFE: ['I2', 'NO-TIMEOUT-RELEASE'],
  /** Silence that is taken for ABORT uses up a handle at its first prepare, too. */
  'CEF-TIM-07': ['CEF-PRE-05'],
  /** What is owed is forgotten, whether something was promised or not. */
  'CEF-TIM-03': ['CEF-PRE-05'],
  'CEF-COD-01': ['CEF-PRE-03', 'CEF-PRE-01', 'CEF-PRE-07'],
  /** Expiry that is taken for another defect is not passed over in a repeat. */
  'CEF-PRE-11': ['CEF-PRE-07'],
  /** A timer that fires at another time, or for another child. */
  'CEF-BND-01': ['CEF-TIM-01', 'CEF-PRE-10'],
  /** Two children that are taken for one. */
  'CEF-PRE-16': ['CEF-DIG-24'],
  /** Two acts with one digest are taken for each other. */
  'CEF-DIG-08': ['CEF-DIG-09'],
  /** A digest that was taken once is kept: what is staged right after something wrong is refused. */
  'CEF-DIG-09': ['CEF-PRE-05', 'CEF-PRE-01'],
  /** A handle that is used up and promises again; a reservation that somebody else's abort has ended. */
  'CEF-PRE-20': ['LIFE', 'CEF-COD-02'],
  'CEF-PRE-10': ['LIFE', 'CEF-TIM-02'],
  'CEF-PRE-04': [
    'CEF-PRE-01',
    'CEF-TIM-01',
    'CEF-PRE-07',
    'CEF-PRE-20',
    'CEF-DIG-15',
    'CEF-COD-02',
    'LIFE',
    'DUP',
    'CONTRACT-REPORTS',
  ],
  /** Who forgets what was promised promises again, and asks nobody when the time comes. */
  'CEF-PRE-08': ['CEF-TIM-02', 'DURA', 'LIFE', 'CEF-BND-01', 'CEF-TIM-04', 'CEF-TIM-05', 'CEF-PRE-07'],
  /** Who does not write ABORT comes to no end. */
  'CEF-TIM-04': ['CEF-TIM-05', 'CEF-TIM-07', 'CEF-HLD-06', 'CEF-BND-01'],
  /** Every way to an effect is one to two. */
  'CEF-DIG-23': [
    'DUP',
    'CEF-TIM-02',
    'CEF-PRE-16',
    'CEF-PRE-19',
    'CEF-PRE-08',
    'CEF-THM-A4',
    'CONTRACT-REPORTS',
    'CONTRACT-KEYS',
  ],
  'CEF-TIM-02': [
    'CEF-COO-12',
    'CEF-HLD-01',
    'CEF-DIG-23',
    'CEF-HLD-06',
    'CEF-TIM-06',
    'CEF-TIM-07',
    'CEF-TIM-09',
    'CEF-PRE-08',
    'CEF-PRE-10',
    'CEF-PRE-16',
    'CEF-PRE-19',
    'CEF-THM-I2',
  ],
  /** Who does not ask again never writes ABORT either. */
  'CEF-HLD-06': ['CEF-TIM-04'],
  /** Whoever is asked before it has acted is seen in the middle of it. */
  'CONTRACT-CLOCK': [
    'CEF-PRE-11',
    'CONTRACT-RECEIPT',
    'CEF-PRE-05',
    'CEF-TIM-01',
    'CEF-TIM-02',
    'CEF-TIM-03',
    'CEF-TIM-04',
    'CEF-TIM-05',
    'CEF-TIM-06',
    'CEF-TIM-07',
    'CEF-HLD-05',
    'CEF-HLD-06',
    'CEF-HLD-07',
    'CEF-TIM-09',
    'CEF-BND-01',
  ],
  'CONTRACT-STAGING': ['CEF-PRE-08', 'CEF-PRE-07', 'CEF-TIM-03'],
  /** A journal that all cases share has the children of earlier cases, which the sink then lists and posts. */
  'CONTRACT-FOLDER': ['CONTRACT-REPORTS', 'CONTRACT-ISSUED'],
  'CEF-HLD-05': ['CEF-PRE-10', 'CEF-HLD-06', 'CEF-TIM-04', 'CEF-TIM-06', 'CEF-TIM-07', 'CEF-TIM-09'],
};
