// What makes a scene a scripted one. `embed.js` imports this, so it must stay small.

/** Any of these attributes makes a scene a scripted one, even without steps. */
export const sceneAttributes = ['show', 'highlight', 'layer', 'notes'];

/** Many sites drop a block's unknown language, but no manifest or command starts like a list. */
export const isSteps = (language: string | undefined, text: string): boolean =>
  language === 'steps' || /^\s*- [\w-]+:/.test(text);
