// The names of the real kube-proxy's flags and configuration keys. `client/settings/known.ts`
// explains the notation.
import type { KnownFile, KnownNames } from '#client/settings/known.ts';

export const proxyFlags: KnownNames = {
  simulated: `
    cluster-cidr config feature-gates help:bool hostname-override iptables-min-sync-period:duration kubeconfig metrics-bind-address
    proxy-mode version:bool`,
  others: `
    bind-address:ip=0.0.0.0 bind-address-hard-fail:bool boot-id-file cleanup:bool config-sync-period:duration conntrack-max-per-core:int
    conntrack-min:int conntrack-tcp-be-liberal:bool conntrack-tcp-timeout-close-wait:duration conntrack-tcp-timeout-established:duration
    conntrack-udp-timeout:duration conntrack-udp-timeout-stream:duration detect-local-mode healthz-bind-address init-only:bool
    iptables-localhost-nodeports:bool iptables-masquerade-bit:int iptables-sync-period:duration ipvs-exclude-cidrs
    ipvs-min-sync-period:duration ipvs-scheduler ipvs-strict-arp:bool ipvs-sync-period:duration ipvs-tcp-timeout:duration
    ipvs-tcpfin-timeout:duration ipvs-udp-timeout:duration kube-api-burst:int kube-api-content-type kube-api-qps:float
    log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool log-text-info-buffer-size
    log-text-split-stream:bool logging-format=text machine-id-file masquerade-all:bool master nodeport-addresses oom-score-adj:int
    pod-bridge-interface pod-interface-name-prefix profiling:bool=false show-hidden-metrics-for-version v:int=0 vmodule write-config-to`,
};

export const proxyFile: KnownFile = {
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  kind: 'KubeProxyConfiguration',
  simulated: `
    clientConnection.kubeconfig clusterCIDR featureGates:map hostnameOverride iptables.minSyncPeriod:duration metricsBindAddress mode`,
  others: `
    bindAddress=0.0.0.0 bindAddressHardFail:bool=false clientConnection.acceptContentTypes clientConnection.burst:int
    clientConnection.contentType clientConnection.qps:float configSyncPeriod:duration conntrack.maxPerCore:int conntrack.min:int
    conntrack.tcpBeLiberal:bool=false conntrack.tcpCloseWaitTimeout:duration conntrack.tcpEstablishedTimeout:duration
    conntrack.udpStreamTimeout:duration conntrack.udpTimeout:duration detectLocal.bridgeInterface detectLocal.interfaceNamePrefix
    detectLocalMode enableProfiling:bool=false healthzBindAddress iptables.localhostNodePorts:bool iptables.masqueradeAll:bool=false
    iptables.masqueradeBit:int iptables.syncPeriod:duration ipvs.excludeCIDRs:list ipvs.minSyncPeriod:duration ipvs.scheduler
    ipvs.strictARP:bool=false ipvs.syncPeriod:duration ipvs.tcpFinTimeout:duration ipvs.tcpTimeout:duration ipvs.udpTimeout:duration
    logging.flushFrequency:duration logging.format logging.options.json.infoBufferSize logging.options.json.splitStream:bool=false
    logging.options.text.infoBufferSize logging.options.text.splitStream:bool=false logging.verbosity:int logging.vmodule:list
    nftables.masqueradeAll:bool=false nftables.masqueradeBit:int nftables.minSyncPeriod:duration nftables.syncPeriod:duration
    nodePortAddresses:list oomScoreAdj:int portRange showHiddenMetricsForVersion windowsRunAsService:bool=false
    winkernel.enableDSR:bool=false winkernel.forwardHealthCheckVip:bool=false winkernel.networkName winkernel.rootHnsEndpointName
    winkernel.sourceVip`,
};
