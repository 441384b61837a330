// Chooses the cluster that a lab was written for. On too many nodes, a new pod may not find the
// hostPath data of the previous one, and no command fails to say so.

/** kind is also an ordinary word, so it needs some context. */
const namesLocalCluster =
  /\b(minikube|(docker|rancher)[ -](for )?desktop|k3d|microk8s|orbstack|colima|kind (create|delete|load|cluster)|(on|with|using) kind\b(?![:=])|kind\.(sigs|x-k8s)|kind-(kind|control-plane)|(single|one)[- ]node cluster)|도커 데스크[톱탑]|미니큐브|kind 클러스터/i;

const asksForMore = [
  /\b(minikube start|k3d cluster create) .*(--nodes|-n|--servers|-s)[ =]([2-9]|\d\d)/,
  /\bk3d cluster create .*(--agents|-a|--config|-c)[ =](?!0)/,
  /\b(minikube node add|k3d node create|kubectl drain|kind-worker|minikube-m0\d)/,
  /\b(multi|multiple|several|two|three|four|[2-9])[- ](worker[- ])?nodes?\b/i,
  /(멀티|다중) ?노드|노드 ?[2-9두세] ?[개대]/,
];

/** The settings that differ from the default cluster. `text` has the page's prose and its code. */
export function clusterSizeFor(text: string): {
  readonly preset?: 'single';
  /** The number of workers. */
  readonly nodes?: number;
} {
  const page = text.replaceAll('\\\n', ' ');
  if (!namesLocalCluster.test(page)) return {};

  // A page may show several versions of its kind configuration.
  const configs = page.split(/apiVersion: *kind\.x-k8s\.io/);
  const workers = Math.max(...configs.map((each) => each.split(/- role: *worker/).length - 1));
  if (configs.length > 1 && workers > 0) return { nodes: Math.min(workers, 9) };

  const hasUnseenConfig = configs.length === 1 && /\bkind create .*--config/.test(page);
  return hasUnseenConfig || asksForMore.some((each) => each.test(page)) ? {} : { preset: 'single' };
}
