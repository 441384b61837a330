// The names of the real kube-controller-manager's flags. `client/settings/known.ts` explains the
// notation.
import type { KnownNames } from '#client/settings/known.ts';

export const controllerManagerFlags: KnownNames = {
  simulated: `
    allocate-node-cidrs:bool bind-address:ip cluster-cidr cluster-signing-cert-file:file cluster-signing-duration:duration
    cluster-signing-key-file:file concurrent-cron-job-syncs:int concurrent-daemonset-syncs:int concurrent-deployment-syncs:int
    concurrent-endpoint-syncs:int concurrent-gc-syncs:int concurrent-job-syncs:int concurrent-namespace-syncs:int
    concurrent-replicaset-syncs:int concurrent-service-endpoint-syncs:int concurrent-statefulset-syncs:int controllers feature-gates
    help:bool horizontal-pod-autoscaler-cpu-initialization-period:duration horizontal-pod-autoscaler-downscale-stabilization:duration
    horizontal-pod-autoscaler-initial-readiness-delay:duration horizontal-pod-autoscaler-sync-period:duration
    horizontal-pod-autoscaler-tolerance:float kube-api-burst:int kube-api-qps:float kubeconfig large-cluster-size-threshold:int
    leader-elect:bool leader-elect-lease-duration:duration leader-elect-renew-deadline:duration leader-elect-resource-name
    leader-elect-resource-namespace leader-elect-retry-period:duration node-cidr-mask-size:int node-eviction-rate:float
    node-monitor-grace-period:duration node-monitor-period:duration node-startup-grace-period:duration root-ca-file:file
    secondary-node-eviction-rate:float secure-port:int service-account-private-key-file:file service-cluster-ip-range
    terminated-pod-gc-threshold:int unhealthy-zone-threshold:float use-service-account-credentials:bool version:bool`,
  others: `
    allow-metric-labels allow-metric-labels-manifest attach-detach-reconcile-sync-period:duration
    authentication-kubeconfig:file=/etc/kubernetes/controller-manager.conf authentication-skip-lookup:bool
    authentication-token-webhook-cache-ttl:duration authentication-tolerate-lookup-failure:bool authorization-always-allow-paths
    authorization-kubeconfig:file=/etc/kubernetes/controller-manager.conf authorization-webhook-cache-authorized-ttl:duration
    authorization-webhook-cache-unauthorized-ttl:duration cert-dir cidr-allocator-type client-ca-file:file=/etc/kubernetes/pki/ca.crt
    cloud-config cloud-provider cluster-name=kubernetes cluster-signing-kube-apiserver-client-cert-file
    cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file
    cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
    cluster-signing-legacy-unknown-key-file concurrent-device-taint-eviction-syncs:int concurrent-ephemeralvolume-syncs:int
    concurrent-horizontal-pod-autoscaler-syncs:int concurrent-rc-syncs:int concurrent-resource-quota-syncs:int
    concurrent-resourceclaim-syncs:int concurrent-service-syncs:int concurrent-serviceaccount-token-syncs:int
    concurrent-ttl-after-finished-syncs:int concurrent-validating-admission-policy-status-syncs:int configure-cloud-routes:bool
    contention-profiling:bool=false controller-shutdown-timeout:duration controller-start-interval:duration
    disable-attach-detach-reconcile-sync:bool disable-force-detach-on-timeout:bool disable-http2-serving:bool disabled-metrics
    emulated-version enable-dynamic-provisioning:bool enable-garbage-collector:bool enable-hostpath-provisioner:bool
    enable-leader-migration:bool endpoint-updates-batch-period:duration endpointslice-updates-batch-period:duration
    external-cloud-volume-plugin flex-volume-plugin-dir http2-max-streams-per-connection:int kube-api-content-type
    leader-elect-resource-lock=leases leader-migration-config legacy-service-account-token-clean-up-period:duration
    log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool log-text-info-buffer-size
    log-text-split-stream:bool logging-format=text master max-endpoints-per-slice:int min-compatibility-version
    min-resync-period:duration mirroring-concurrent-service-endpoint-syncs:int mirroring-endpointslice-updates-batch-period:duration
    mirroring-max-endpoints-per-subset:int namespace-sync-period:duration node-cidr-mask-size-ipv4:int node-cidr-mask-size-ipv6:int
    permit-address-sharing:bool permit-port-sharing:bool profiling:bool=false pv-recycler-increment-timeout-nfs:int
    pv-recycler-minimum-timeout-hostpath:int pv-recycler-minimum-timeout-nfs:int pv-recycler-pod-template-filepath-hostpath
    pv-recycler-pod-template-filepath-nfs pv-recycler-timeout-increment-hostpath:int pvclaimbinder-sync-period:duration
    requestheader-allowed-names requestheader-client-ca-file:file=/etc/kubernetes/pki/front-proxy-ca.crt
    requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers requestheader-username-headers
    resource-quota-sync-period:duration route-reconciliation-period:duration show-hidden-metrics-for-version tls-cert-file:file
    tls-cipher-suites tls-curve-preferences tls-min-version tls-private-key-file:file tls-sni-cert-key v:int=0 vmodule`,
};
