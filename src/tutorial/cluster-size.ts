// Chooses the cluster that a lab was written for. On too many nodes, a new pod may not find the
// hostPath data of the previous one, and no command fails to say so.

/** kind is also an ordinary word, so it needs some context. */
const namesLocalCluster =
  /\b(minikube|(docker|rancher)[ -](for )?desktop|k3d|microk8s|orbstack|colima|kind (create|delete|load|cluster)|(on|with|using) kind\b(?![:=])|kind\.(sigs|x-k8s)|kind-(kind|control-plane)|(single|one)[- ]node cluster)|도커 데스크[톱탑]|미니큐브|kind 클러스터/i;

const createsCluster = /\b(minikube start|kind create cluster|k3d cluster create)\b/;
/** A command that asks for more nodes, or whose configuration isn't on the page. */
const createsMore =
  /\b(kind|k3d cluster) create .*(--agents|-a|--servers|--config|-c)[ =](?!0)|\bk3d node create/;
const mentionsMore =
  /\b(kubectl drain|kind-worker|minikube-m0\d|(two|three|four|[2-9])[- ](worker[- ])?nodes?\b|(needs?|requires?) (an? )?(multi|multiple|several)[- ]node)|(멀티|다중) ?노드|노드 ?[2-9두세] ?[개대]/i;

const maxWorkers = 9;
const single = { preset: 'single' } as const;
const withWorkers = (count: number) => ({ nodes: Math.min(count, maxWorkers) });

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
  if (configs.length > 1) return workers > 0 ? withWorkers(workers) : single;

  // All of minikube's nodes run pods, so each needs a worker here.
  const started = Number(/\bminikube start .*(?:--nodes|-n)[ =](\d+)/.exec(page)?.[1] ?? 1);
  const added = page.split('minikube node add').length - 1;
  if (started + added > 1) return withWorkers(started + added);

  // A command says what the author ran. The prose may only be comparing it with larger clusters.
  return (createsCluster.test(page) ? createsMore : mentionsMore).test(page) ? {} : single;
}
