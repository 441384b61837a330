// Everything that a user or an outside client can do to a cluster, as plain data.
import type { Action } from './actions.ts';

/** Identifies a terminal on a machine. The first terminal has no number. */
export interface TerminalPlace {
  readonly machine: string;
  readonly terminal?: number;
}

/** `name` is a path relative to the home folder. */
export interface HomeFile {
  readonly name: string;
  readonly text: string;
}

/** Text that the page has fetched from an internet URL. */
export interface Download {
  readonly url: string;
  readonly text: string;
}

/**
 * Everything a user can do to the cluster. Every command is recorded. Those with a shell equivalent
 * run in the shell, so the command line is what gets recorded.
 */
export type Command =
  /**
   * A line typed in a machine's shell (or a button's equivalent). `stdin` is its input (`kubectl
   * apply -f -`); `file` is saved first, as an editor would (`kubectl apply -f web.yaml`); with
   * `mayFetch` the shell may request the URLs in the line. Older runs included those files as
   * `downloads`.
   */
  | (TerminalPlace & {
      readonly do: 'run';
      readonly line: string;
      readonly stdin?: string;
      readonly file?: HomeFile;
      readonly mayFetch?: true;
      /**
       * A new terminal inherits the variables and directory of the terminal with this 1-based
       * number.
       */
      readonly copyOf?: number;
      readonly downloads?: readonly Download[];
    })
  /**
   * The page's response to a shell that is waiting for a URL. No `text` means that the page gave
   * up.
   */
  | (TerminalPlace & { readonly do: 'download'; readonly url: string; readonly text?: string })
  /** Keyboard input for the foreground process of that shell. */
  | (TerminalPlace & { readonly do: 'input'; readonly text: string })
  /**
   * Ctrl-C, which a program may catch or forward. With `isForced` the foreground process is killed.
   */
  | (TerminalPlace & { readonly do: 'interrupt'; readonly isForced?: true })
  /**
   * The user saves `text` in the editor that a program opened (TerminalOutput's `edit`), and closes
   * it unless `staysOpen` is set.
   */
  | {
      readonly do: 'edit';
      readonly machine: string;
      readonly editor: number;
      readonly text?: string;
      readonly staysOpen?: true;
      /** Reads or writes this file instead of the open one. The editor stays open. */
      readonly other?: OtherFile;
    }
  | {
      readonly do: 'save';
      readonly machine: string;
      readonly files: readonly HomeFile[];
      /** The files came from the user's computer, so a later upload of their folder may remove them. */
      readonly isUpload?: true;
      /** The names of files to remove first. */
      readonly removes?: readonly string[];
    }
  /** A real webhook's response to the relay's call number `id`. */
  | {
      readonly do: 'webhook-answer';
      readonly id: number;
      readonly answer:
        | { readonly status: number; readonly body: string }
        | { readonly error: string };
    }
  | Action
  | ExternalCommand;

/**
 * Commands from external clients, sent through the API proxy. `id` is unique within the run and
 * identifies the request's stream.
 */
export type ExternalCommand =
  | { readonly do: 'request'; readonly id: number; readonly request: ExternalRequestHead }
  /** The client sends data on an open stream. */
  | { readonly do: 'request-data'; readonly id: number; readonly data: ExternalData }
  /** The client has disconnected. */
  | { readonly do: 'request-end'; readonly id: number };

/** Why `bytes` could not be decoded, with their declared type if they have one. */
export interface UnreadBody {
  readonly problem: string;
  readonly apiVersion?: string;
  readonly kind?: string;
}

export interface ExternalRequestHead {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD' | 'OPTIONS';
  readonly path: string;
  readonly query: readonly (readonly [string, string])[];
  /** Header names are lowercase. */
  readonly headers: Readonly<Record<string, string>>;
  /**
   * The body as received; see `content-type`. Protobuf is converted to JSON. An undecodable body is
   * in `bytes`, as base64.
   */
  readonly body?: string;
  readonly bytes?: string;
  readonly unread?: UnreadBody;
  /**
   * The certificate that the client presented and holds the key for: the one in the laptop's
   * kubeconfig, or PEM text.
   */
  readonly certificate?: string;
}

/**
 * Terminal data and EOF, a window size, or, for a forwarded port, part of a TLS handshake, an HTTP
 * request or other text.
 */
export interface ExternalData {
  readonly stdin?: string;
  readonly eof?: true;
  readonly resize?: { readonly width: number; readonly height: number };
  readonly http?: ExternalRequestHead;
  /** The number of that request on its connection: 1, 3, 5... */
  readonly stream?: number;
  /**
   * The client's two TLS handshake messages. `certificate` is the same as in a request head, or ''
   * for none.
   */
  readonly tls?: { readonly serverName: string } | { readonly certificate: string };
  readonly text?: string;
}

/** A file other than the open one that vi reads (`:r`) or writes (`:w`, or `:w!` to overwrite). */
export interface OtherFile {
  readonly verb: 'read' | 'write' | 'overwrite';
  readonly name: string;
}
