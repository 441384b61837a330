// Which tabs are in front. One list, with the most recently shown tab first, answers that for any
// arrangement of panes, and says what comes back when a tab goes away.

/** `card` is a lesson, the course, or the report of a crash. */
export const allTabs = [
  'card',
  'activity',
  'files',
  'terminal',
  'problems',
  'browser',
  'etcd',
  'closeup',
  'details',
] as const;

export type Tab = (typeof allTabs)[number];

/** The tabs of the lower pane in free play. */
export const lowerTabs: readonly Tab[] = ['activity', 'terminal', 'problems'];

/** The tabs that share a lesson's column. Its terminal and Files are with the picture. */
export const columnTabs: readonly Tab[] = allTabs.filter(
  (tab) => tab !== 'terminal' && tab !== 'files' && tab !== 'closeup',
);

export const bringForward = (recent: readonly Tab[], tab: Tab): readonly Tab[] =>
  recent[0] === tab ? recent : [tab, ...recent.filter((other) => other !== tab)];

export const sendBack = (recent: readonly Tab[], tab: Tab): readonly Tab[] => [
  ...recent.filter((other) => other !== tab),
  tab,
];

/** The tab that a pane with these tabs shows. */
export const frontOf = (recent: readonly Tab[], tabs: readonly Tab[]): Tab =>
  recent.find((tab) => tabs.includes(tab)) ?? 'activity';
