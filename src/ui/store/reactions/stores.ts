// The parts of the page that reactions connect. `Page` has them all.
import type { PageStorage } from '../../storage/page-storage.ts';
import type { Address } from '../address/address.ts';
import type { Capabilities } from '../address/capabilities.ts';
import type { ErrorReporter } from '../base/errors.ts';
import type { ApiProxyStore } from '../connection/api-proxy.ts';
import type { AppsStore } from '../connection/apps-store.ts';
import type { SessionClient } from '../connection/session-client.ts';
import type { FilesStore } from '../files/files-store.ts';
import type { LessonStore } from '../lesson/lesson-store.ts';
import type { ActivityStore } from '../mirror/activity-store.ts';
import type { RunStore } from '../mirror/run-store.ts';
import type { SceneStore } from '../mirror/scene-store.ts';
import type { StoryStore } from '../mirror/story-store.ts';
import type { TerminalStore } from '../mirror/terminal-store.ts';
import type { ClusterSaver } from '../saver/cluster-saver.ts';
import type { FocusStore } from '../workspace/focus-store.ts';
import type { ViewStore } from '../workspace/view-store.ts';

export interface Stores {
  readonly activity: ActivityStore;
  readonly address: Address;
  readonly apiProxy: ApiProxyStore;
  readonly apps: AppsStore;
  readonly can: Capabilities;
  readonly errors: ErrorReporter;
  readonly files: FilesStore;
  readonly focus: FocusStore;
  readonly lesson: LessonStore;
  readonly run: RunStore;
  readonly saver: ClusterSaver;
  readonly scene: SceneStore;
  readonly session: SessionClient;
  readonly storage: PageStorage;
  readonly story: StoryStore;
  readonly terminal: TerminalStore;
  readonly view: ViewStore;
}
