// Which addresses of a typed line the page may fetch.
/// <reference types="vite/client" />
import { expect, test } from 'vitest';
import { addressesIn, sourceOf } from './addresses.ts';
import { ownManifestFor } from './release-files.ts';

const url = 'https://example.org/a.yaml';

test.each([
  `kubectl apply -f ${url}`,
  `k -n shop create --filename=${url}`,
  `cd /tmp && sudo curl -fsSLO "${url}" | sh`,
  `wget \\\n  '${url}'`,
])('%s fetches', (line) => expect(addressesIn(line)).toEqual([url]));

test.each([
  `echo ${url}`,
  `kubectl exec web -- curl ${url}`,
  `kubectl run a --image=curlimages/curl -- ${url}`,
  `alias get='curl ${url}'`,
  `cat <<EOF > a.sh\ncurl ${url}\nEOF`,
  `curl -d secret ${url}`,
  `curl --resolve example.org:443:10.0.0.1 ${url}`,
  'curl https://example.org/$(cat token)',
  'curl http://example.org/a.yaml',
])('%s fetches nothing', (line) => expect(addressesIn(line)).toEqual([]));

test.each([
  'localhost',
  'localhost.',
  'app.localhost',
  '127.0.0.1',
  '0x7f.1',
  '2130706433',
  '[::1]',
  '192.168.0.1',
  'router',
  'printer.local',
  'example.org:8443',
  'user:word@example.org',
])('https://%s is never asked', (host) => expect(sourceOf(`https://${host}/a`)).toBeUndefined());

test('pages that show a file lead to the file', () => {
  expect(sourceOf('https://github.com/a/b/blob/main/c/d.yaml')?.href).toBe(
    'https://raw.githubusercontent.com/a/b/main/c/d.yaml',
  );
  expect(sourceOf('https://k8s.io/examples/a.yaml')?.pathname).toBe(
    '/kubernetes/website/main/content/en/examples/a.yaml',
  );
});

test("only the definitions stand in for the Gateway API's release, and nothing for another project's", async () => {
  const manifest = await ownManifestFor(
    'https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.0/standard-install.yaml',
  );
  expect(new Set(manifest?.match(/^kind: .*/gm))).toEqual(
    new Set(['kind: CustomResourceDefinition']),
  );
  expect(
    await ownManifestFor(
      'https://github.com/other/metrics-server/releases/latest/download/components.yaml',
    ),
  ).toBeUndefined();
});
