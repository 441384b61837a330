// Tests a custom image from Dockerfile to pod (build, authenticated push, pull), and the effects of
// a reused tag and a changed password.
import { expect, it } from 'vitest';
import { applyAction } from '#actions/actions.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { run, sh } from '../testing/commands.ts';
import { laptopOf } from '../testing/laptop.ts';

it('is built, pushed and pulled, and its tag is used again', () => {
  const { world } = createCluster('default', { seed: 5, nodes: 1 });
  world.run(60_000);

  const laptop = (script: string): string => sh(world, 'laptop', script);
  const build = (text: string): string =>
    `echo '${text}' > index.html && docker build -t ann/site:1 . 2>&1`;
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
      `kubectl run ${name} --image=ann/site:1 ${flags.join(' ')} >/dev/null && kubectl wait --for=condition=Ready pod/${name} >/dev/null && kubectl exec ${name} -- curl -s localhost`,
    );
  expect(visit('one')).toBe('first\n');
  // The tag now points to a different image, but the node pulls it only when told to.
  laptop(`${build('second')} && docker push ann/site:1`);
  expect(visit('two')).toBe('first\n');
  expect(visit('three', '--image-pull-policy=Always')).toBe('second\n');

  // The image is now private, so pods need a Secret with the current password.
  sh(
    world,
    'docker.io',
    'mkdir -p /etc/registry && echo "docker.io/ann/ ann:new" > /etc/registry/private',
  );

  const secret = (password: string): string =>
    `kubectl delete secret pull --ignore-not-found >/dev/null; kubectl create secret docker-registry pull --docker-server=docker.io --docker-username=ann --docker-password=${password} >/dev/null`;

  const state = (name: string): string => {
    const overrides = `{"spec":{"imagePullSecrets":[{"name":"pull"}]}}`;
    laptop(
      `kubectl run ${name} --image=ann/site:1 --image-pull-policy=Always --overrides='${overrides}'; sleep 15`,
    );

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

it('an image of own code is played on its exposed port; a registry wants the right password, expires it, and limits pulls', () => {
  const { world } = createCluster('default', { seed: 5, nodes: 1 });
  const { sh, ask, pass, until } = laptopOf(world);
  pass(60);

  const image = 'gcr.io/ann/app:1';
  sh(
    `printf 'FROM node:20\\nWORKDIR /app\\nCOPY Dockerfile .\\nEXPOSE 3000\\nCMD ["node","src/server.js"]' > Dockerfile`,
  );
  sh(`docker build -t ${image} . && docker login gcr.io -u ann -p old && docker push ${image}`);

  let count = 0;
  const startsWith = (password: string): boolean => {
    const name = `app-${++count}`;
    const overrides = JSON.stringify({ spec: { imagePullSecrets: [{ name }] } });
    if (password !== '')
      sh(
        `kubectl create secret docker-registry ${name} --docker-server=gcr.io --docker-username=ann --docker-password=${password}`,
      );
    sh(
      `kubectl run ${name} --image=${image} --image-pull-policy=Always --overrides='${overrides}'`,
    );

    return until(`kubectl get pod ${name}`, /Running|ImagePull/).includes('Running');
  };

  expect(['old', 'wrong', ''].map(startsWith)).toEqual([true, false, false]);
  expect(sh('kubectl logs app-1')).toMatch(/cannot run your own code.*listens on 3000\n/);
  expect(sh('kubectl exec app-1 -- sh -c "pwd; ls; curl -s localhost:3000/healthz"')).toBe(
    '/app\nDockerfile\nok\n',
  );

  applyAction(world, { do: 'expire-passwords', machine: 'registry.k8s.io' });
  expect(startsWith('old')).toBe(false);
  expect(ask('docker login gcr.io -u ann -p old')).toContain('incorrect username or password');
  sh('docker login gcr.io -u ann -p new');
  expect(['old', 'new'].map(startsWith)).toEqual([false, true]);

  applyAction(world, { do: 'limit-pulls', machine: 'docker.io', on: true });
  sh('kubectl run web --image=nginx');
  until('kubectl describe pod web', /toomanyrequests/i);
  applyAction(world, { do: 'limit-pulls', machine: 'docker.io', on: false });
  until('kubectl get pod web', /Running/);
});

it('RUN changes files and owners, so that nginx can run as its own user', () => {
  const { sh, ask, pass, until } = laptopOf(createCluster('default', { seed: 5, nodes: 1 }).world);
  pass(60);
  sh('docker login -u ann -p x');

  const start = (name: string, step: string, spec = {}): void => {
    sh(
      `printf 'FROM nginx\\nRUN echo hi > /usr/share/nginx/html/index.html\\nRUN ${step}\\nUSER nginx' > Dockerfile`,
    );
    sh(`docker build -t ann/${name} . && docker push ann/${name}`);
    sh(`kubectl run ${name} --image=ann/${name} --overrides='${JSON.stringify({ spec })}'`);
  };

  start(
    'owner',
    'touch /var/run/nginx.pid && chown -R nginx:nginx /var/cache/nginx /var/run/nginx.pid',
  );
  start('stranger', 'chown -R 5 /var/cache/nginx');
  start('checked', 'true', { securityContext: { runAsNonRoot: true } });
  until('kubectl exec owner -- sh -c "whoami; curl -s localhost"', /^nginx\nhi\n$/);
  sh(
    `printf 'FROM busybox\\nRUN echo a > /a; ln -s a /b; ln -s /root/.kube/config /c\\nRUN cat /b; cat /c\\nRUN echo later' > Dockerfile`,
  );

  const failed = ask('docker build -t links .; echo $?; docker images');
  expect(failed).toMatch(
    /\na\ncat: \/c: No such file.*\nERROR: .*cat \/c" did not complete successfully: exit code: 1\n.*\n1\n/,
  );
  expect(failed).not.toMatch(/later|links/);
  until('kubectl logs stranger', /client_temp" failed \(13: Permission denied\)/);
  until(
    'kubectl describe pod checked',
    /image has non-numeric user \(nginx\), cannot verify user is non-root/,
  );
});

it('a build has stages and arguments, and no step starts a server', () => {
  const { sh, pass, until } = laptopOf(createCluster('default', { seed: 5, nodes: 1 }).world);
  pass(60);

  const dockerfile = `ARG BASE=node:20
FROM --platform=linux/amd64 \${BASE} AS site
ARG TEXT=none
WORKDIR /app
COPY package*.json ./
RUN npm ci && mkdir dist && echo $TEXT $(ls *.json) > dist/index.html
FROM nginx
COPY --from=site /app/dist /usr/share/nginx/html`;
  sh(`touch package.json other.json; cat > Dockerfile <<'EOF'\n${dockerfile}\nEOF\n`);
  sh(
    'docker login -u ann -p x; docker buildx build . --build-arg TEXT=hi --tag=ann/site --push; kubectl run site --image=ann/site',
  );
  until('kubectl exec site -- curl -s localhost', /^hi package.json\n$/);
});
