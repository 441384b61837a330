// The map's layers. The name of each export is its value of `data-layer`.
export { labels } from './layers/labels.ts';
export { network } from './layers/network.ts';
export { resources } from './layers/resources.ts';
export { status } from './layers/status.ts';
export { storage } from './layers/storage.ts';
export { versions } from './layers/versions.ts';
