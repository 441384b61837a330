// Tests microservice shops whose unknown images are replaced by stand-ins.
import { expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { expectTidyLayout } from '#ui/pictures/apps/testing/tidy-layout.ts';
import { ownManifest, publishedManifest } from '../testing/applications.ts';
import { sh, run, words } from '../testing/commands.ts';
import {
  applyManifest,
  applyPublished,
  describePublished,
  expectAllReady,
  startCluster,
} from '../testing/manifests.ts';

it('the ticket shop answers, obeys its policies, and fails without its Redis', () => {
  const world = startCluster();
  applyManifest(world, ownManifest('ticket-shop'));
  expectAllReady(world, 'default', 13);
  expect(sh(world, 'laptop', 'kubectl logs deploy/mailer')).toMatch(
    /^stand-in: nobody knows \S+mailer:3.1 here, .* it listens on 7009\n/,
  );

  const curl = (from: string, url: string): string => {
    const line = `exec deploy/${from} -- curl -s -m 2 -o /dev/null -w %{http_code} ${url}`;
    return run(world, 'laptop', 'kubectl', words(line)).stdout;
  };

  const askPayments = () => ['orders', 'mailer'].map((from) => curl(from, 'payments:7008'));
  expect(askPayments()).toEqual(['200', '200']);
  applyManifest(world, ownManifest('ticket-shop-policies'));
  world.run(world.nowMs + 3000);
  expect(askPayments()).toEqual(['200', '000']);
  expect(curl('mailer', 'storefront')).toBe('200');
  sh(world, 'laptop', 'kubectl scale deployment basket-store --replicas=0; sleep 5');
  expect(curl('mailer', 'storefront')).toBe('500');
});

describePublished('published shops', () => {
  it.each(['online-boutique', 'voting-app'])('lays out %s', (name) => {
    const bench = new Workbench();
    bench.apply(publishedManifest(name));
    bench.wait(20);
    expectTidyLayout(bench.apps().spaces);
  });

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
