import { expect, test } from 'vitest';
import { commandOf, projectOf, type Files } from './project.ts';

const pod = 'apiVersion: v1\nkind: Pod\n';
const lineFor = (name: string, files: Files, isAtHome = true) => {
  const project = projectOf(name, files);
  return project && commandOf(project, 'apply', isAtHome);
};

const files = {
  'kustomization.yaml': 'resources:\n  - site.yaml # the front\n# - web.yaml\n',
  'site.yaml': pod,
  'web.yaml': pod,
  'shop/prod/kustomization.yaml': 'patches: [{path: ./patch.yaml}]\nresources:\n- more/my db.yaml',
  'shop/prod/patch.yaml': pod,
  'shop/prod/more/my db.yaml': pod,
  'shop/prod/examples/pod.yaml': pod,
  'pod.txt': pod,
  'Blog/Chart.yaml': 'name: blog',
  'Blog/charts/cache/Chart.yaml': 'name: cache',
  'Blog/charts/cache/charts/common/Chart.yaml': 'name: common',
  'repo/charts/api/Chart.yaml': 'name: api',
  'repo/old/api/Chart.yaml': 'name: api',
  'my_app/Chart.yaml': 'name: app',
  'nginx-1.2.0 (1)/Chart.yaml': 'name: nginx',
  '내 차트/Chart.yaml': 'name: "mine"',
  'mail/chart/Chart.yaml': 'name: mail',
};

test.each([
  ['web.yaml', 'kubectl apply -f web.yaml'],
  ['pod.txt', 'kubectl apply -f pod.txt'],
  ['notes.txt', undefined],
  ['kustomization.yaml', 'kubectl apply -k .'],
  ['site.yaml', 'kubectl apply -k .'],
  ['shop/prod/patch.yaml', 'kubectl apply -k shop/prod'],
  ['shop/prod/more/my db.yaml', 'kubectl apply -k shop/prod'],
  ['shop/prod/app.properties', 'kubectl apply -k shop/prod'],
  ['shop/prod/examples/pod.yaml', 'kubectl apply -f shop/prod/examples/pod.yaml'],
  ['Blog/templates/web.yaml', 'helm upgrade --install blog ./Blog'],
  ['Blog/values-prod.yaml', 'helm upgrade --install blog ./Blog -f Blog/values-prod.yaml'],
  ['Blog/charts/cache/values.yaml', 'helm upgrade --install blog ./Blog'],
  ['Blog/charts/cache/charts/common/values.yaml', 'helm upgrade --install blog ./Blog'],
  ['repo/charts/api/values.yaml', 'helm upgrade --install api ./repo/charts/api'],
  ['repo/old/api/values.yaml', 'helm upgrade --install repo-old-api ./repo/old/api'],
  ['my_app/values.yaml', 'helm upgrade --install my-app ./my_app'],
  ['nginx-1.2.0 (1)/values.yaml', "helm upgrade --install nginx-1-2-0-1 ./'nginx-1.2.0 (1)'"],
  ['내 차트/values.yaml', "helm upgrade --install mine ./'내 차트'"],
  ['mail/chart/values.yaml', 'helm upgrade --install mail ./mail/chart'],
])('%s is applied by its own command', (name, line) => {
  expect(lineFor(name, files)).toBe(line);
});

test('a path is quoted, and starts at the home folder if the shell is elsewhere', () => {
  expect(lineFor("my app/it's.yaml", {}, false)).toBe(`kubectl apply -f ~/'my app/it'\\''s.yaml'`);
});

test.each([
  ['values.yaml', 'helm upgrade --install shop .'],
  ['templates/web.yaml', 'helm upgrade --install shop .'],
  ['charts/cache/values.yaml', 'helm upgrade --install shop .'],
  ['hello.yaml', 'kubectl apply -f hello.yaml'],
])('beside a chart in the home folder, %s runs %s', (name, line) => {
  expect(lineFor(name, { 'Chart.yaml': 'name: shop', 'charts/cache/Chart.yaml': '' })).toBe(line);
});
