// Two microservice shops with unknown images, which stand-ins replace.
import { expect, it } from 'vitest';
import { sh, run, words } from '../testing/commands.ts';
import {
  applyPublished,
  describeManifests,
  expectAllReady,
  startCluster,
} from '../testing/published-manifests.ts';

describeManifests('published shops', () => {
  it('sock shop and online boutique become ready and answer visitors', () => {
    const world = startCluster();
    applyPublished(world, 'sock-shop');
    applyPublished(world, 'online-boutique');
    expectAllReady(world, 'default', 12);
    // Some of its probes wait for five minutes.
    expectAllReady(world, 'sock-shop', 14, 420_000);
    expect(sh(world, 'laptop', 'kubectl logs deploy/adservice')).toMatch(
      /^stand-in: nobody knows \S+adservice:v0.10.6 here, .* it listens on 9555\n/,
    );
    const visit = (url: string): string =>
      sh(
        world,
        'laptop',
        `kubectl exec deploy/adservice -- curl -s -o /dev/null -w '%{http_code}' ${url}`,
      );
    expect(['frontend', 'front-end.sock-shop'].map(visit)).toEqual(['200', '200']);
    sh(world, 'laptop', 'kubectl scale deployment redis-cart --replicas=0; sleep 5');
    expect(visit('frontend')).toBe('500');
    const reaches = (from: string): boolean =>
      run(
        world,
        'laptop',
        'kubectl',
        words(`exec -n sock-shop deploy/${from} -- curl -s -m 2 catalogue`),
      ).code === 0;
    expect([reaches('front-end'), reaches('payment')]).toEqual([true, true]);
    applyPublished(world, 'sock-shop-network-policies');
    world.run(world.nowMs + 3000);
    expect([reaches('front-end'), reaches('payment')]).toEqual([true, false]);
  });
});
