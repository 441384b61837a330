// An image of one's own, from its Dockerfile to a pod: built, pushed with a password, pulled; and what a reused tag and a changed password
// do.
import { expect, it } from 'vitest';
import { createCluster } from './create-cluster.ts';
import { run, sh } from './testing/commands.ts';

it('is built, pushed and pulled, and its tag is used again', () => {
  const { world } = createCluster('default', { seed: 5, nodes: 1 });
  world.run(60_000);
  const laptop = (script: string): string => sh(world, 'laptop', script);
  const build = (text: string): string => `echo '${text}' > index.html && docker build -t ann/site:1 . 2>&1`;
  laptop('printf "FROM nginx:1.27\\nCOPY index.html /usr/share/nginx/html/\\n" > Dockerfile');
  expect(laptop(build('first'))).toContain('=> [2/2] COPY index.html /usr/share/nginx/html/');
  expect(run(world, 'laptop', 'docker', ['push', 'ann/site:1'])).toMatchObject({
    code: 1,
    text: 'The push refers to repository [docker.io/ann/site]\ndenied: requested access to the resource is denied\n',
  });
  expect(laptop('docker login -u ann -p old && docker push ann/site:1')).toMatch(
    /^Login Succeeded\n[\s\S]*\n1: digest: sha256:[0-9a-f]{64} size: \d+\n$/,
  );

  const visit = (name: string, ...flags: readonly string[]): string =>
    laptop(
      `kubectl run ${name} --image=ann/site:1 ${flags.join(' ')} >/dev/null && kubectl wait ` +
        `--for=condition=Ready pod/${name} >/dev/null && kubectl exec ${name} -- curl -s localhost`,
    );
  expect(visit('one')).toBe('first\n');
  // The tag names something else now; the node asks for it only when told to.
  laptop(`${build('second')} && docker push ann/site:1`);
  expect(visit('two')).toBe('first\n');
  expect(visit('three', '--image-pull-policy=Always')).toBe('second\n');

  // Private from now on: pods need the secret, with the password of today.
  sh(world, 'docker.io', 'mkdir -p /etc/registry && echo "docker.io/ann/ ann:new" > /etc/registry/private');
  const secret = (password: string): string =>
    'kubectl delete secret pull --ignore-not-found >/dev/null; kubectl create secret docker-registry ' +
    `pull --docker-server=docker.io --docker-username=ann --docker-password=${password} >/dev/null`;
  const state = (name: string): string => {
    const overrides = `{"spec":{"imagePullSecrets":[{"name":"pull"}]}}`;
    laptop(`kubectl run ${name} --image=ann/site:1 --image-pull-policy=Always --overrides='${overrides}'; sleep 15`);
    return laptop(`kubectl get pod ${name} --no-headers`).split(/\s+/)[2] ?? '';
  };
  laptop(secret('old'));
  expect(state('four')).toMatch(/^(ErrImagePull|ImagePullBackOff)$/);
  laptop(secret('new'));
  expect(state('five')).toBe('Running');
  expect(run(world, 'laptop', 'docker', ['login', '-u', 'ann', '-p', 'old']).text).toContain(
    'unauthorized: incorrect username or password',
  );
});
