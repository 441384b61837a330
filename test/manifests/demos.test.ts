// Tests that common demo applications start up completely and work.
import { describe, expect, it } from 'vitest';
import { manifestSources } from '../testing/applications.ts';
import { sh } from '../testing/commands.ts';
import { applyManifest, expectAllReady, startCluster } from '../testing/manifests.ts';

describe.each(manifestSources)('$source manifests', ({ read }) => {
  it('voting app: votes go through Redis and the worker to the database', () => {
    const world = startCluster();
    applyManifest(world, read('voting-app'));
    expectAllReady(world, 'default', 5);
    sh(
      world,
      'laptop',
      'for vote in a b a; do curl -s -d vote=$vote http://192.168.1.101:31000/ >/dev/null; done; sleep 3',
    );
    expect(sh(world, 'laptop', 'curl -s http://192.168.1.102:31001/')).toContain(
      '<div>Cats 2</div>\n<div>Dogs 1</div>\n',
    );
    expect(
      sh(
        world,
        'laptop',
        'kubectl exec deploy/db -- psql -U postgres -c "select count(*) from votes"',
      ),
    ).toBe(' count \n-------\n     3\n(1 row)\n\n');
    sh(world, 'laptop', 'kubectl delete deployments,services --all');

    // The guestbook: the followers return the data written to the leader.
    applyManifest(world, read('guestbook'));
    expectAllReady(world, 'default', 6);

    const ask = (query: string): string =>
      sh(
        world,
        'laptop',
        `curl -s "http://192.168.1.101:$(kubectl get svc frontend -o jsonpath={.spec.ports[0].nodePort})/guestbook.php?${query}"`,
      );
    expect(ask('cmd=set&key=messages&value=hello')).toBe('{"message": "Updated"}');
    world.run(world.nowMs + 3000);
    expect(ask('cmd=get&key=messages')).toBe('{"data": "hello"}');
  });

  it('WordPress: connects to its database, and reports when it is down', () => {
    const world = startCluster();
    sh(world, 'laptop', 'kubectl create secret generic mysql-pass --from-literal=password=any');
    applyManifest(world, read('wordpress'));
    expectAllReady(world, 'default', 2);

    const visit = (): string =>
      sh(
        world,
        'laptop',
        'curl -si http://192.168.1.101:$(kubectl get svc wordpress -o jsonpath={.spec.ports[0].nodePort})/ | head -n 4',
      );
    expect(visit()).toContain('302 Found');
    sh(world, 'laptop', 'kubectl scale deployment wordpress-mysql --replicas=0; sleep 5');
    expect(visit()).toContain('500 Internal Server Error');
  });
});
