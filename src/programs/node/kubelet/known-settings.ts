// The names of the real kubelet's flags and configuration keys. `client/settings/known.ts` explains
// the notation.
import type { KnownFile, KnownNames } from '#client/settings/known.ts';

export const kubeletFlags: KnownNames = {
  simulated: `
    bootstrap-kubeconfig client-ca-file cloud-provider cluster-dns cluster-domain config container-runtime-endpoint feature-gates
    help:bool hostname-override kubeconfig max-pods:int node-ip node-labels pod-manifest-path port:int provider-id register-node:bool
    register-with-taints rotate-certificates:bool version:bool`,
  others: `
    address:ip=0.0.0.0 allowed-unsafe-sysctls anonymous-auth:bool=false application-metrics-count-limit:int
    authentication-token-webhook:bool=true authentication-token-webhook-cache-ttl:duration authorization-mode=Webhook
    authorization-webhook-cache-authorized-ttl:duration authorization-webhook-cache-unauthorized-ttl:duration boot-id-file
    cert-dir=/var/lib/kubelet/pki cgroup-driver=systemd cgroup-root cgroups-per-qos:bool config-dir container-hints
    container-log-max-files:int container-log-max-size containerd containerd-namespace contention-profiling:bool cpu-cfs-quota:bool
    cpu-cfs-quota-period:duration cpu-manager-policy cpu-manager-policy-options cpu-manager-reconcile-period:duration
    enable-controller-attach-detach:bool enable-debugging-handlers:bool enable-load-reader:bool enable-server:bool
    enforce-node-allocatable event-burst:int event-qps:int event-storage-age-limit event-storage-event-limit eviction-hard
    eviction-max-pod-grace-period:int eviction-minimum-reclaim eviction-pressure-transition-period:duration eviction-soft
    eviction-soft-grace-period exit-on-lock-contention:bool experimental-allocatable-ignore-eviction:bool experimental-mounter-path
    fail-cgroupv1:bool fail-swap-on:bool file-check-frequency:duration global-housekeeping-interval:duration hairpin-mode
    healthz-bind-address:ip healthz-port:int housekeeping-interval:duration http-check-frequency:duration
    image-credential-provider-bin-dir image-credential-provider-config image-gc-high-threshold:int image-gc-low-threshold:int
    image-service-endpoint kernel-memcg-notification:bool kube-api-burst:int kube-api-content-type kube-api-qps:int kube-reserved
    kube-reserved-cgroup kubelet-cgroups local-storage-capacity-isolation:bool lock-file log-cadvisor-usage:bool
    log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool log-text-info-buffer-size
    log-text-split-stream:bool logging-format=text machine-id-file make-iptables-util-chains:bool manifest-url manifest-url-header
    max-open-files:int maximum-dead-containers:int maximum-dead-containers-per-container:int memory-manager-policy
    minimum-container-ttl-duration:duration minimum-image-ttl-duration:duration node-status-max-images:int
    node-status-update-frequency:duration oom-score-adj:int pod-cidr pod-max-pids:int pods-per-core:int protect-kernel-defaults:bool
    qos-reserved read-only-port:int=0 registry-burst:int registry-qps:int reserved-cpus reserved-memory resolv-conf=/etc/resolv.conf
    root-dir=/var/lib/kubelet rotate-server-certificates:bool runonce:bool runtime-cgroups runtime-request-timeout:duration
    seccomp-default:bool serialize-image-pulls:bool storage-driver-buffer-duration:duration storage-driver-db storage-driver-host
    storage-driver-password storage-driver-secure:bool storage-driver-table storage-driver-user
    streaming-connection-idle-timeout:duration sync-frequency:duration system-cgroups system-reserved system-reserved-cgroup
    tls-cert-file:file tls-cipher-suites tls-min-version tls-private-key-file:file topology-manager-policy
    topology-manager-policy-options topology-manager-scope v:int=0 vmodule volume-plugin-dir volume-stats-agg-period:duration`,
};

export const kubeletFile: KnownFile = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  simulated: `
    authentication.x509.clientCAFile clusterDNS:list clusterDomain containerRuntimeEndpoint evictionHard:map featureGates:map
    kubeReserved:map maxPods:int mergeDefaultEvictionSettings:bool nodeLeaseDurationSeconds:int nodeStatusReportFrequency:duration
    nodeStatusUpdateFrequency:duration port:int providerID registerNode:bool registerWithTaints:list rotateCertificates:bool
    serializeImagePulls:bool shutdownGracePeriod:duration shutdownGracePeriodByPodPriority:list shutdownGracePeriodCriticalPods:duration
    staticPodPath systemReserved:map`,
  others: `
    address=0.0.0.0 allowedUnsafeSysctls:list authentication.anonymous.enabled:bool=false authentication.webhook.cacheTTL:duration
    authentication.webhook.enabled:bool=true authorization.mode=Webhook authorization.webhook.cacheAuthorizedTTL:duration
    authorization.webhook.cacheUnauthorizedTTL:duration cgroupDriver=systemd cgroupRoot cgroupsPerQOS:bool
    configMapAndSecretChangeDetectionStrategy containerLogMaxFiles:int containerLogMaxSize containerLogMaxWorkers:int
    containerLogMonitorInterval:duration contentType cpuCFSQuota:bool cpuCFSQuotaPeriod:duration cpuManagerPolicy
    cpuManagerPolicyOptions:map cpuManagerReconcilePeriod:duration crashLoopBackOff.maxContainerRestartPeriod:duration
    enableContentionProfiling:bool enableControllerAttachDetach:bool enableDebugFlagsHandler:bool enableDebuggingHandlers:bool
    enableProfilingHandler:bool enableServer:bool=true enableSystemLogHandler:bool enableSystemLogQuery:bool enforceNodeAllocatable:list
    eventBurst:int eventRecordQPS:int evictionMaxPodGracePeriod:int evictionMinimumReclaim:map evictionPressureTransitionPeriod:duration
    evictionSoft:map evictionSoftGracePeriod:map failCgroupV1:bool failSwapOn:bool fileCheckFrequency:duration hairpinMode
    healthzBindAddress healthzPort:int httpCheckFrequency:duration imageGCHighThresholdPercent:int imageGCLowThresholdPercent:int
    imageMaximumGCAge:duration imageMinimumGCAge:duration imagePullCredentialsVerificationPolicy imageServiceEndpoint
    iptablesDropBit:int iptablesMasqueradeBit:int kernelMemcgNotification:bool kubeAPIBurst:int kubeAPIQPS:int kubeReservedCgroup
    kubeletCgroups localStorageCapacityIsolation:bool logging.flushFrequency:duration logging.format=text
    logging.options.json.infoBufferSize logging.options.json.splitStream:bool logging.options.text.infoBufferSize
    logging.options.text.splitStream:bool logging.verbosity:int logging.vmodule:list makeIPTablesUtilChains:bool maxOpenFiles:int
    maxParallelImagePulls:int memoryManagerPolicy memorySwap.swapBehavior memoryThrottlingFactor:float nodeStatusMaxImages:int
    oomScoreAdj:int podCIDR podLogsDir podPidsLimit:int podsPerCore:int preloadedImagesVerificationAllowlist:list
    protectKernelDefaults:bool qosReserved:map readOnlyPort:int registryBurst:int registryPullQPS:int reservedMemory:list
    reservedSystemCPUs resolvConf=/etc/resolv.conf runOnce:bool runtimeRequestTimeout:duration seccompDefault:bool
    serverTLSBootstrap:bool showHiddenMetricsForVersion singleProcessOOMKill:bool staticPodURL staticPodURLHeader:map
    streamingConnectionIdleTimeout:duration syncFrequency:duration systemCgroups systemReservedCgroup tlsCertFile tlsCipherSuites:list
    tlsMinVersion tlsPrivateKeyFile topologyManagerPolicy topologyManagerPolicyOptions:map topologyManagerScope tracing.endpoint
    tracing.samplingRatePerMillion:int userNamespaces.idsPerPod:int volumePluginDir volumeStatsAggPeriod:duration`,
};
