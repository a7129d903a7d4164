/** Where a run asks for choices: three places for all tasks, then four of each task, then one for the late answer of each task. */
const SHARED = ['swarm', 'delegator', 'organization'] as const;
const PER_TASK = { 'to delegator': 0, 'to organization': 1, work: 2, people: 3 } as const;
export type TaskSite = keyof typeof PER_TASK;

export const sitesOf = (tasks: number): readonly string[] => [
  ...SHARED,
  ...Array.from({ length: tasks }, (_, task) => Object.keys(PER_TASK).map((site) => `${site} ${task + 1}`)).flat(),
  ...Array.from({ length: tasks }, (_, task) => `late answer ${task + 1}`),
];

export const siteOf = (task: number, of: TaskSite): number => SHARED.length + task * 4 + PER_TASK[of];

export const lateAnswerSite = (tasks: number, task: number): number => SHARED.length + tasks * 4 + task;
