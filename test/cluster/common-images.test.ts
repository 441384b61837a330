// Tests that sixty common images run with their usual commands, and that missing images are
// rejected.
import { expect, it } from 'vitest';
import { applyAction } from '#actions/actions.ts';
import { sh } from '../testing/commands.ts';
import { startCluster } from '../testing/manifests.ts';

const running =
  `nginx:1.25.3 httpd:2.4-alpine redis:6.2 postgres:15-alpine mysql:5.7 mysql:8.0 mariadb:10.11 mongo:4.4
  rabbitmq:3-management memcached:1.6-alpine wordpress:6.2.1-apache traefik:v3.0 haproxy:2.9 tomcat:9 caddy:2 nats:2.10 ghost:5
  registry:2 adminer phpmyadmin zookeeper:3.9 jenkins/jenkins:lts grafana/grafana:11.1.0 prom/prometheus:v2.53.0
  quay.io/prometheus/prometheus:v3.0.0 prom/node-exporter:v1.8.2 elasticsearch:8.15.0 kibana:8.15.0 fluent/fluent-bit:3.1
  registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.13.0 registry.k8s.io/nginx-slim:0.24 traefik/whoami:v1.10
  nginxdemos/hello kennethreitz/httpbin gcr.io/google-samples/hello-app:1.0 crccheck/hello-world ghcr.io/acme/api:1
  cassandra:4.1 quay.io/argoproj/argocd:v2.12.0 bitnami/redis`.split(/\s+/);
const ending =
  `hello-world ubuntu:22.04 debian:12-slim alpine:3.20.3 busybox:1.28.4 centos:7 fedora:40 bash:5 node:20-alpine
  python:3.12 golang:1.22 ruby:3.3 php:8.2-cli perl:5.34.0 eclipse-temurin:21-jre openjdk:17 rust:1.80 buildpack-deps:bookworm
  amazonlinux:2023 rockylinux:9`.split(/\s+/);
const refused = [
  'ngnix',
  'nginx:1.99',
  'nginx:lastest',
  'postgresql',
  'shop:2',
  'ghcr.io/acme/gone:7',
];

/** All the databases require a password. */
const env =
  '[{name: POSTGRES_PASSWORD, value: x}, {name: MYSQL_ROOT_PASSWORD, value: x}, {name: REDIS_PASSWORD, value: x}]';
const all = [...running, ...ending, ...refused];
const manifest = all
  .map(
    (image, at) =>
      `apiVersion: v1\nkind: Pod\nmetadata: {name: p-${at}}\n` +
      `spec: {restartPolicy: Never, containers: [{name: c, image: "${image}", env: ${env}, ports: [{containerPort: 80}]}]}\n`,
  )
  .join('---\n');

it('sixty images run, and the missing ones do not', () => {
  const world = startCluster();
  for (const image of ['shop:2', 'ghcr.io/acme/gone'])
    applyAction(world, { do: 'missing-image', image });
  sh(world, 'laptop', `kubectl apply -f - <<'EOF'\n${manifest}EOF\n`);
  world.run(world.nowMs + 240_000);

  const path = '{.metadata.name} {.status.containerStatuses[0].state}';
  const lines = sh(
    world,
    'laptop',
    `kubectl get pods -o jsonpath='{range .items[*]}${path}{"\\n"}{end}'`,
  )
    .trim()
    .split('\n');
  const states = new Map(lines.map((line) => [line.split(' ')[0], line]));
  const found = all.map((image, at) => {
    const text = states.get(`p-${at}`) ?? '';
    const [, state = ''] = /"(running|terminated|waiting)"/.exec(text) ?? [];
    const how = state === 'terminated' ? `exit ${/"exitCode":(\d+)/.exec(text)?.[1] ?? ''}` : state;
    return `${image}: ${/ErrImagePull|ImagePullBackOff/.test(text) ? 'refused' : how}`;
  });
  expect(running.length + ending.length).toBe(60);
  expect(found).toEqual([
    ...running.map((image) => `${image}: running`),
    ...ending.map((image) => `${image}: exit 0`),
    ...refused.map((image) => `${image}: refused`),
  ]);
});
