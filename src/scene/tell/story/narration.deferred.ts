// The code that turns recorded effects into a story.
import { explainers } from './explainers/explainers.ts';
import { Narrator } from './narrator.ts';

export default () => ({ explainers, Narrator });
