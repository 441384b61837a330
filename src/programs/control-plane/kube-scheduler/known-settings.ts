// The names of the real kube-scheduler's flags and configuration keys. `client/settings/known.ts`
// explains the notation.
import type { KnownFile, KnownNames } from '#client/settings/known.ts';

export const schedulerFlags: KnownNames = {
  simulated: `
    bind-address:ip config feature-gates help:bool kubeconfig leader-elect:bool leader-elect-lease-duration:duration
    leader-elect-renew-deadline:duration leader-elect-resource-name leader-elect-resource-namespace leader-elect-retry-period:duration
    secure-port:int version:bool`,
  others: `
    allow-metric-labels allow-metric-labels-manifest authentication-kubeconfig:file=/etc/kubernetes/scheduler.conf
    authentication-skip-lookup:bool authentication-token-webhook-cache-ttl:duration authentication-tolerate-lookup-failure:bool
    authorization-always-allow-paths authorization-kubeconfig:file=/etc/kubernetes/scheduler.conf
    authorization-webhook-cache-authorized-ttl:duration authorization-webhook-cache-unauthorized-ttl:duration cert-dir
    client-ca-file:file=/etc/kubernetes/pki/ca.crt contention-profiling:bool=false disable-http2-serving:bool disabled-metrics
    emulated-version http2-max-streams-per-connection:int kube-api-burst:int kube-api-content-type kube-api-qps:float
    leader-elect-resource-lock=leases log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool
    log-text-info-buffer-size log-text-split-stream:bool logging-format=text master min-compatibility-version
    permit-address-sharing:bool permit-port-sharing:bool pod-max-in-unschedulable-pods-duration:duration profiling:bool=false
    requestheader-allowed-names requestheader-client-ca-file:file=/etc/kubernetes/pki/front-proxy-ca.crt
    requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers requestheader-username-headers
    show-hidden-metrics-for-version tls-cert-file:file tls-cipher-suites tls-curve-preferences tls-min-version tls-private-key-file:file
    tls-sni-cert-key v:int=0 vmodule write-config-to`,
};

export const schedulerFile: KnownFile = {
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
  simulated: `
    clientConnection.kubeconfig leaderElection.leaderElect:bool leaderElection.leaseDuration:duration
    leaderElection.renewDeadline:duration leaderElection.resourceName leaderElection.resourceNamespace
    leaderElection.retryPeriod:duration profiles[].schedulerName`,
  others: `
    clientConnection.acceptContentTypes clientConnection.burst:int clientConnection.contentType clientConnection.qps:float
    delayCacheUntilActive:bool enableContentionProfiling:bool=false enableProfiling:bool=false extenders:list
    leaderElection.resourceLock=leases parallelism:int percentageOfNodesToScore:int podInitialBackoffSeconds:int
    podMaxBackoffSeconds:int profiles[].percentageOfNodesToScore:int profiles[].pluginConfig:list profiles[].plugins:map`,
};
