// The manifests of whole applications that tests apply: our own in test/applications/, and in
// `npm run test:long` also other people's, where ../shared/manifests is beside the clone.
import { existsSync, readFileSync } from 'node:fs';

const publishedFolder = '../shared/manifests';

/** Whether this run tries the published manifests. They are not in this repository. */
export const triesPublished = process.env['LONG_TESTS'] === '1' && existsSync(publishedFolder);

export const ownManifest = (name: string): string =>
  readFileSync(`test/applications/${name}.yaml`, 'utf8');

export const publishedManifest = (name: string): string =>
  readFileSync(`${publishedFolder}/${name}.yaml`, 'utf8');

/** One of the examples that the page offers. */
export const exampleManifest = (name: string): string =>
  readFileSync(`src/ui/panels/editor/examples/${name}.yaml`, 'utf8');

/** For a test of applications that exist under one name in both places. */
export const manifestSources = [
  { source: 'our own', read: ownManifest },
  ...(triesPublished ? [{ source: 'published', read: publishedManifest }] : []),
];
