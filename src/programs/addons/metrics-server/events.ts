// Trace events of metrics-server.

export type MetricsServerEvent =
  | { readonly type: 'metrics-server.started'; readonly resolutionMs: number }
  /** One scrape: how many nodes and pods returned metrics, out of `of` nodes. */
  | {
      readonly type: 'metrics-server.scraped';
      readonly nodes: number;
      readonly pods: number;
      readonly of: number;
    };
