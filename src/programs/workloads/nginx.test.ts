import { expect, it } from 'vitest';
import { run } from '#test/testing/commands.ts';
import { createWorld } from '#kernel/create-world.ts';
import { shellPrograms } from '../tools/shell/programs.ts';
import { nginx } from './nginx.ts';

const file = '/etc/nginx/conf.d/default.conf';
const site = `upstream app { server localhost:81; }
server { listen 81; return 200 "app $uri"; } # the backend
server { server_name other; return 301 https://$host$request_uri; }
server {
  listen 80 default_server;
  root /www;
  location / { try_files $uri /index.html; }
  location = /healthz { access_log off; return 200 'ok;\\n'; }
  location /api/ { proxy_pass http://app/v1/; }
  location /dead { proxy_pass http://localhost:82; }
  location /loop { proxy_pass http://localhost; }
}`;

function shell(config: string, line: string): string {
  const world = createWorld({ seed: 1, programs: [nginx, ...shellPrograms] });
  world
    .addMachine({
      name: 'm',
      address: '10.0.0.1',
      files: { [file]: config, '/www/index.html': 'page' },
    })
    .powerOn();
  world.spawn('m', { program: 'nginx' });
  return run(world, 'm', 'sh', ['-c', `sleep 1; ${line}`]).text;
}

it.each([
  ['curl localhost/healthz', 'ok;\n'],
  ['curl localhost/healthz/more', 'page'],
  ['curl localhost/api/users', 'app /v1/users'],
  ['curl localhost/dead', '502 Bad Gateway'],
  ['curl localhost/loop', '502 Bad Gateway'],
  ['curl -I -H Host:other localhost/a', 'https://other/a'],
  [
    `sed -i s/ok/new/ ${file}; curl localhost/healthz; nginx -s reload; curl localhost/healthz`,
    'ok;\nnew;\n',
  ],
  [`rm ${file}; nginx -s reload; curl localhost`, 'Welcome'],
  ['nginx -v', 'nginx version: nginx/1.'],
])('%s', (line, expected) => expect(shell(site, line)).toContain(expected));

it.each([
  ['server {\n listen 80\n}', `unexpected "}" in ${file}:3`],
  ['server {\n retrun 200;\n}', `unknown directive "retrun" in ${file}:2`],
  ...[
    ['keepalive x;', 'invalid value "x" in "keepalive" directive'],
    ['keepalive 1; keepalive_requests x;', '"keepalive_requests" directive invalid number'],
    ['keepalive 1; keepalive_timeout x;', '"keepalive_timeout" directive invalid value'],
  ].map(([limits, error]) => [
    `upstream u { server localhost; ${limits} } server { location / { proxy_pass http://u; } }`,
    `${error} in ${file}:1`,
  ]),
  ['server {', 'unexpected end of file'],
  ['server { location / { proxy_pass http://nowhere; } }', 'host not found in upstream "nowhere"'],
])('refuses %j', (config, expected) =>
  expect(shell(config, 'nginx -t')).toContain(`nginx: [emerg] ${expected}`),
);

it('takes the lines of a map for data, and names the directives that it ignores', () => {
  const config = 'map $uri $a { default 1; } gzip on; server { rewrite a b; location ~ x { } }';
  expect(shell(config, 'nginx -t')).toMatch(
    /^Terrarium does not simulate these directives of nginx: map, rewrite, location ~\..*\n.*successful/,
  );
});

it.each([
  ['listen 127.0.0.1:80;', /^page.*Failed to connect/],
  ['listen localhost;', /^page.*Failed to connect/],
  ['listen 127.0.0.1:80; listen 80;', /^pagepage$/],
])('answers other machines unless it listens on the loopback: %s', (listen, expected) =>
  expect(shell(`server { ${listen} root /www; }`, 'curl -sS localhost; curl -sS 10.0.0.1')).toMatch(
    expected,
  ),
);
