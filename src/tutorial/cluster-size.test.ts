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
  'kind create cluster\nWith two nodes, the data would be lost.',
  'Use minikube. A multi-node cluster would lose the data.',
  `${config}kind create cluster --config c.yaml`,
])('%j gets one node', (text) => expect(clusterSizeFor(text)).toEqual({ preset: 'single' }));

test.each([
  'This kind of object starts with kind: Pod.',
  'k3d cluster create lab --agents 2',
  'kind create cluster --config unseen.yaml',
  'You need two worker nodes, so minikube is too small.',
])('%j gets the default cluster', (text) => expect(clusterSizeFor(text)).toEqual({}));

test.each([
  config + worker + config + worker + worker,
  'minikube start \\\n  --nodes=2',
  'minikube start\nminikube node add',
])('%j gets two workers', (text) => expect(clusterSizeFor(text)).toEqual({ nodes: 2 }));
