// The close-ups that can be embedded as figures.
export const figureNames = [
  'choice',
  'clocks',
  'election',
  'labels',
  'lease',
  'life',
  'loop',
  'request',
  'rollout',
  'scaling',
  'service',
  'start',
  'volume',
  'write',
] as const;
export type FigureName = (typeof figureNames)[number];
