import { expect, test } from 'vitest';
import { clusterSizeFor } from './cluster-size.ts';

const config = 'apiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n- role: control-plane\n';
const worker = '- role: worker\n';

test.each([
  'Start Minikube.',
  'Turn on Kubernetes in Docker Desktop.',
  'This runs on kind.',
  'k3d cluster create lab --agents 0',
  'minikube start --nodes 1',
  `${config}kind create cluster --config c.yaml`,
])('%j gets one node', (text) => expect(clusterSizeFor(text)).toEqual({ preset: 'single' }));

test.each([
  'This kind of object starts with kind: Pod.',
  'minikube start \\\n  --nodes=3',
  'minikube node add',
  'k3d cluster create lab --agents 2',
  'kind create cluster --config unseen.yaml',
  'You need two worker nodes, so minikube is too small.',
])('%j gets the default cluster', (text) => expect(clusterSizeFor(text)).toEqual({}));

test("a kind configuration's workers are counted", () =>
  expect(clusterSizeFor(config + worker + config + worker + worker)).toEqual({ nodes: 2 }));
