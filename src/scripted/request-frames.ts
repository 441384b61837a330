// Draws a request's stops on the frames of their step: its path so far, and whatever has decided.
import { memoizeByIdentity } from '#lib/memoize.ts';
import type { Apps } from '#scene/answer-apps.ts';
import { componentElementId, objectElementId, podElementId } from '#scene/tell/story/story.ts';
import type { ElementId } from '#scene/tell/story/story.ts';
import { hasReached } from './requests.ts';
import type { RecordedFrame, ShownRequest, Staging } from './script.ts';

/** More would hide the current one. */
const maxEarlier = 3;

function litBy(shown: ShownRequest, isApps: boolean): readonly ElementId[] {
  const { routing, service, proxyNode, callee, policies, failure } = shown.request;
  const hasArrived = hasReached(shown, policies.length > 0 ? 'arrival' : 'service');
  const pod = callee && hasArrived && !failure ? [`${callee.namespace}/${callee.name}`] : [];
  const proxy = proxyNode && hasReached(shown, 'service') ? [proxyNode] : [];
  if (!isApps)
    return [
      ...proxy.map((node) => componentElementId(node, 'kube-proxy')),
      ...pod.map(podElementId),
    ];

  const objects = [
    routing?.rule?.route ?? [],
    (hasReached(shown, routing ? 'rule' : 'call') && service?.ref) || [],
    hasReached(shown, 'arrival') ? policies : [],
  ];

  return [...objects.flat().map(objectElementId), ...pod.map(podElementId)];
}

/** Apps would draw the same requests by itself, and give the path away at the first stop. */
const withoutCalls = memoizeByIdentity((apps: Apps): Apps => {
  const hasVisitors = apps.spaces.some(({ nodes }) =>
    nodes.some(({ kind }) => kind === 'Visitors'),
  );

  return hasVisitors ? apps : { ...apps, rates: {}, dropped: {} };
});

/** For this long after a request was sent, a dot may be its own. The path takes their place. */
const ownDotsMs = 1000;

/** An author's `highlight` stays as it is. */
export function showRequests(
  frames: readonly RecordedFrame[],
  requests: readonly ShownRequest[],
): readonly RecordedFrame[] {
  const isApps = frames[0]?.apps !== undefined;
  const lit = requests.flatMap((each) => (each.isEarlier ? [] : litBy(each, isApps)));
  const lastMs = Math.max(...requests.map(({ request }) => request.atMs));
  // Frames that share a staging are laid out only once.
  const restage = memoizeByIdentity((staging: Staging) =>
    staging.lit.length > 0 ? staging : { ...staging, lit: [...new Set(lit)] },
  );

  return frames.map((frame) => ({
    ...frame,
    requests,
    staging: restage(frame.staging),
    motion: undefined,
    dots: frame.sceneMs > lastMs + ownDotsMs ? frame.dots : [],
    apps: frame.apps && withoutCalls(frame.apps),
  }));
}

/** In a row of captioned steps that all send requests, the earlier paths stay, so that they can be compared. */
export function keepEarlierPaths(frames: readonly RecordedFrame[]): readonly RecordedFrame[] {
  const steps = new Set(frames.flatMap(({ step, segment }) => (segment?.leg ? step : [])));
  let earlier: readonly ShownRequest[] = [];
  let shown: readonly ShownRequest[] = [];

  return frames.map((frame, at) => {
    const { step, requests } = frame;
    const before = frames[at - 1];
    if (step !== before?.step) {
      const kept = steps.has(step) && steps.has(step - 1) ? shown.slice(-maxEarlier) : [];
      earlier = kept.map((each) => ({ ...each, isEarlier: true }));
    }

    // Frames that share their requests are laid out only once.
    if (step !== before?.step || requests !== before.requests)
      shown = [...earlier, ...(requests ?? [])];
    return earlier.length === 0 ? frame : { ...frame, requests: shown };
  });
}
