// Trace events of cluster-autoscaler.

export type ClusterAutoscalerEvent =
  | {
      readonly type: 'autoscaler.scale-up';
      readonly group: string;
      readonly from: number;
      readonly to: number;
    }
  | { readonly type: 'autoscaler.unneeded' | 'autoscaler.scale-down'; readonly node: string };
