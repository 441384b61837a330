// A goal is a condition on the scene, expressed as plain data. Lessons declare goals, and the
// session watches them.

/** One goal of a lesson step. Its time limits are in virtual milliseconds. */
export interface Goal {
  readonly id: string;
  readonly body: CheckBody;
  /** Must become true within this much virtual time after the step began. */
  readonly withinMs: number | undefined;
  /** Must stay true for this long. */
  readonly forMs: number | undefined;
  /** Counts only while the named check is true. */
  readonly while: string | undefined;
  /** Must never be true; once it is, the goal fails permanently. */
  readonly never: boolean;
  /** The condition must keep holding. Without this, a check stays green once it has passed. */
  readonly hold: boolean;
  /** The card doesn't draw the wanted value, because the learner has to work it out. */
  readonly hidesMeter?: boolean;
}

/** A condition on a number, such as `>= 3`. */
export type Comparison = {
  readonly op: '=' | '>=' | '<=' | '>' | '<' | '!=';
  readonly value: number;
};

/**
 * The kinds of checks; `word` is the check's key in the lesson's YAML. A lesson can only reference
 * one of these; it can't supply code.
 */
export type CheckBody =
  /** A workload has this many ready pods. */
  | {
      readonly word: 'ready';
      readonly kind: 'Deployment' | 'StatefulSet' | 'DaemonSet';
      readonly name: string;
      readonly namespace: string;
      readonly count: Comparison;
    }
  /**
   * Counts the pods that match by labels (`app=web`), state and node. `node: none` means
   * unscheduled pods.
   */
  | {
      readonly word: 'pods';
      readonly namespace: string;
      readonly selector: Readonly<Record<string, string>>;
      /** Only the pods with these names count. */
      readonly names?: readonly string[];
      /** A pod's state as shown in the picture, e.g. `ready` or `failing`. */
      readonly mark: string;
      readonly node: string;
      readonly notNode: string;
      /** As `kubectl get pods` prints it, e.g. `ImagePullBackOff`. */
      readonly status: string;
      readonly restarts: Comparison;
      /** The image of any of its containers, e.g. `nginx:1.28`. */
      readonly image: string;
      readonly count: Comparison;
    }
  /** Compares the number of nodes that have a ready pod. */
  | {
      readonly word: 'placed';
      readonly namespace: string;
      readonly selector: Readonly<Record<string, string>>;
      readonly nodes: Comparison;
    }
  /** A node's Ready condition. */
  | { readonly word: 'node'; readonly name: string; readonly ready: 'True' | 'False' | 'Unknown' }
  /**
   * An object exists (or not). `summary` is a substring of its one-line summary, e.g. `4/5` for a
   * Deployment with four of five pods ready, or `80/TCP` for a Service.
   */
  | {
      readonly word: 'object';
      readonly kind: string;
      readonly namespace: string;
      readonly name: string;
      readonly summary: string;
      /** The number of pods that a workload asks for, whether or not they exist yet. */
      readonly replicas?: Comparison;
      readonly exists: boolean;
    }
  /** The number of objects of a kind in a namespace. */
  | {
      readonly word: 'objects';
      readonly kind: string;
      readonly namespace: string;
      readonly count: Comparison;
    }
  /**
   * A terminal has printed one of these strings since the step began. For `shown`, the inspector
   * and the etcd tool count too.
   */
  | {
      readonly word: 'printed' | 'shown';
      readonly texts: readonly string[];
      /**
       * If set, the text must come from one finished command whose command line contains one of `by`,
       * if there are any, and whose output contains none of `lacks`.
       */
      readonly command?: { readonly by: readonly string[]; readonly lacks: readonly string[] };
    }
  /**
   * A moment with this key and these parameters has appeared on the timeline since the step began.
   */
  | {
      readonly word: 'moment';
      readonly key: string;
      readonly params: Readonly<Record<string, string>>;
    }
  /** A controller, not the learner, created pods since the step began. */
  | {
      readonly word: 'repaired';
      /** If not empty, only pods created after a command with one of these texts count. */
      readonly after?: readonly string[];
      readonly namespace: string;
      readonly selector: Readonly<Record<string, string>>;
      readonly count: Comparison;
    }
  /** The traffic's success rate over the last few seconds, as a percentage. */
  | {
      readonly word: 'http';
      readonly target: string;
      readonly success: Comparison;
      readonly seconds: number;
    }
  /**
   * Counts the machines with a given role (`master`, `worker`) that are on, or those that are off.
   */
  | {
      readonly word: 'machines';
      readonly role: string;
      readonly on: boolean;
      readonly count: Comparison;
    }
  /** A process is running, is frozen, or has exited. */
  | {
      readonly word: 'process';
      readonly machine: string;
      readonly process: string;
      readonly state: 'running' | 'frozen' | 'exited';
    }
  /** Counts the running processes with this name that are waiting for a lease. */
  | { readonly word: 'standby'; readonly process: string; readonly count: Comparison }
  /**
   * Counts the running processes with this name that have been restarted. Unlike a pod's
   * `restarts`, it needs no API server.
   */
  | { readonly word: 'restarted'; readonly process: string; readonly count: Comparison }
  /** The checker runs a script on a copy of the cluster. `is` is the full expected output. */
  | {
      readonly word: 'try';
      readonly script: string;
      readonly limitMs: number;
      readonly exit: Comparison;
      readonly has: readonly string[];
      readonly lacks: readonly string[];
      readonly is: string | undefined;
      readonly visitors:
        | { readonly target: string; readonly rate: number; readonly lost: Comparison }
        | undefined;
    }
  /**
   * These fields are unchanged since the step began. Without a `name`, this applies to every object
   * of the kind that existed then.
   */
  | {
      readonly word: 'kept';
      readonly kind: string;
      readonly namespace: string;
      readonly name: string;
      readonly fields: readonly string[];
    }
  /** Counts the running traffic's failed requests since the step began. */
  | { readonly word: 'lost'; readonly count: Comparison }
  /** Counts the running etcd members. With `agreed`, all of them must follow the same leader. */
  | {
      readonly word: 'etcd';
      readonly healthy: Comparison;
      readonly leader: boolean;
      readonly agreed: boolean;
    };
