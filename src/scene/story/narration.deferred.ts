// The code that turns recorded effects into a story.
import { explainers } from './explainers/explainers.ts';
import { Narrator } from './narrator.ts';
import { entryResult } from './result.ts';

export default () => ({ explainers, Narrator, entryResult });
