// A simulated seed's NetworkPolicy, as scripts for the laptop. It first allows the client `old` to
// reach `web`, and then only `new`.

function applyPolicy(app: string): string {
  const spec = {
    podSelector: { matchLabels: { app: 'web' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { app } } }] }],
  };
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'web' },
    spec,
  };

  return `until echo '${JSON.stringify(policy)}' | kubectl apply --validate=false --request-timeout=5s -f -; do sleep 3; done`;
}

export const setUpPolicy = `for name in old new; do kubectl create deployment $name --image=nginx:1.27; done; ${applyPolicy('old')}`;

/** Retries until the API server has accepted the change. */
export const changePolicy = (afterMs: number): string =>
  `sleep ${afterMs / 1000}; ${applyPolicy('new')}`;

/** Exits with 0 if `new` reaches every `web` pod, and `old` times out on each. */
export const probePolicy = `
pods=$(kubectl get pods -l app=web -o 'jsonpath={.items[*].status.podIP}') && [ -n "$pods" ] || exit 1
kubectl exec deploy/new -- sh -c 'for ip in "$@"; do curl -sm 0.5 $ip || exit 2; done' sh $pods || exit 2
kubectl exec deploy/old -- sh -c 'for ip in "$@"; do curl -sm 0.5 $ip; [ $? = 28 ] || exit 3; done' sh $pods`;
