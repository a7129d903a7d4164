/**
 * Lists the rules that our A2A extension (docs/extras/a2a/a2a-compensation-extension.md) adds to the GATE clauses, for delegators and for agents. Cases name
 * these ids, and reports print the texts.
 */
export const DELEGATOR_RULES = {
  'A2A-BINDING': 'A statement counts only under the key of the revocation that it answers.',
  'A2A-CARD':
    'A card counts only if a key that is trusted for the organization has signed it, if it is that of the agent, and if no newer one has been seen.',
  'A2A-FIRST': 'The first statement stays: a later one that differs changes nothing.',
  'A2A-FORM': 'A statement counts only if its size, its header and its payload are as the extension says.',
  'A2A-KEYS': 'The keys that the newest card lists are those whose signatures count.',
  'A2A-ONCE': 'An order is placed once, also if its answer gets lost.',
  'A2A-QUIET': 'A statement counts only if it says that every call for the task is over.',
  'A2A-REQUEST':
    'Cancels and questions activate the extension, their data fit the schema and the task, and each question is a new message.',
  'A2A-SIGNATURE': 'A statement counts only if its signature holds.',
  'A2A-WORK':
    'No question is left to be taken for work: none goes to an agent without the extension, and a task that became of one is canceled.',
} as const;

export const AGENT_RULES = {
  'A2A-CARD':
    'The card is signed and declares the extension with all its data, the manifest is where it says, and new keys get a new kid and a higher serial.',
  'A2A-EFFECTS': 'A statement lists every effect of the task, with what has really become of it.',
  'A2A-ENDS': 'A task that was canceled reaches a terminal state, and stays in it.',
  'A2A-ERRORS':
    'Questions about another organization, an unknown task, in another form or from a stranger are refused, and change nothing.',
  'A2A-QUIET':
    'No statement before every call for the task is over, no call begins after the cancel, and an early question stops nothing.',
  'A2A-STATEMENT': 'A statement has the form, the signature and the names that the question asks for.',
  'A2A-UNDONE': 'A canceled task leaves no effect standing. It is judged only under --left-standing fail.',
  'A2A-WORK': 'A question about compensation is never taken for work, also if its header got lost.',
} as const;
