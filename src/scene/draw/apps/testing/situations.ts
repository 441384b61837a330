// Clusters in which the rules have something to find, or must find nothing.
import { newRun } from '#session/run/opening.ts';
import { exampleManifest, ownManifest } from '#test/testing/applications.ts';
import type { Application } from '../../../model/application.ts';
import { laterTroubles } from './later-troubles.ts';
import { application, mistakes, namespaceOf } from './mistakes.ts';
import { Workbench } from './workbench.ts';

/**
 * Applies each manifest in a namespace with the same name, and installs the add-ons that are
 * offered.
 */
export function runHealthy(manifests: Readonly<Record<string, string>>): Workbench {
  const bench = new Workbench();
  for (const [namespace, text] of Object.entries(manifests)) {
    bench.run(`kubectl create namespace ${namespace}`);
    bench.story(bench.apply(text, namespace));
  }

  bench.wait(5);
  for (const addOn of new Set(bench.apps().problems.flatMap(({ install }) => install ?? [])))
    bench.install(addOn);
  bench.wait(150);
  return bench;
}

const situations = {
  mistakes() {
    const bench = new Workbench();
    bench.apply(application('fine'));
    for (const mistake of mistakes) {
      bench.run(`kubectl create namespace ${namespaceOf(mistake)}`);
      bench.attemptApply(application('web', mistake), namespaceOf(mistake));
    }

    bench.wait(130);
    return bench;
  },

  'later-troubles'() {
    const bench = new Workbench({ ...newRun('default'), equipped: true });
    bench.run('kubectl cordon w3-k8s');
    for (const { line, object } of laterTroubles) {
      bench.run(line);
      if (object !== undefined) bench.apply(JSON.stringify(object));
    }

    bench.wait(10);
    bench.live.perform({ do: 'power', machine: 'w3-k8s', on: false });
    bench.wait(80);
    return bench;
  },

  'cloud-policy'() {
    const bench = new Workbench(newRun('eks'));
    bench.apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy,
      metadata: {name: closed}, spec: {podSelector: {}}}`);
    bench.wait(5);
    return bench;
  },

  healthy: () =>
    runHealthy({
      shop: exampleManifest('shop'),
      notes: exampleManifest('notes'),
      blog: exampleManifest('blog'),
      'ticket-shop': ownManifest('ticket-shop'),
      'voting-app': ownManifest('voting-app'),
      single: `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 4,
        selector: {matchLabels: {app: web}},
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}}}`,
    }),
};

export type SituationName = keyof typeof situations;

/** Runs a situation's cluster, and returns its final state. */
export function applicationIn(name: SituationName): Application {
  const { live } = situations[name]();
  return live.scene.applicationAt(live.nowMs);
}
