// Keys are checked against the English texts. `story` is looked up by keys that the session sends,
// so it stays open.
import type about from './en/about.json';
import type apps from './en/apps.json';
import type providers from './en/providers.json';
import type attached from '../app/attach/en.json';
import type clusters from './en/clusters.json';
import type desk from './en/desk.json';
import type etcd from './en/etcd.json';
import type lesson from './en/lesson.json';
import type page from './en/page.json';
import type panels from './en/panels.json';
import type picture from './en/picture.json';
import type practice from './en/practice.json';
import type terminal from './en/terminal.json';
import type ui from './en/ui.json';

declare module 'i18next' {
  interface CustomTypeOptions {
    defaultNS: 'ui';
    resources: {
      about: typeof about;
      apps: typeof apps;
      providers: typeof providers;
      attach: typeof attached.attach;
      clusters: typeof clusters;
      desk: typeof desk;
      etcd: typeof etcd;
      lesson: typeof lesson;
      page: typeof page;
      panels: typeof panels;
      picture: typeof picture;
      practice: typeof practice;
      terminal: typeof terminal;
      ui: typeof ui;
    };
  }
}
