// The messages between the API proxy and its page, as JSON over a WebSocket.
import type { ExternalResponse } from './protocol.ts';
import type { ExternalCommand } from '#actions/command.ts';

export type ToPage =
  | {
      readonly kind: 'welcome';
      /** For the person's own shell. */ readonly kubeconfig: string;
      readonly url: string;
    }
  | { readonly kind: 'command'; readonly command: ExternalCommand }
  /** Another tab has joined instead. */
  | { readonly kind: 'replaced' };

export type FromPage =
  | { readonly kind: 'answer'; readonly id: number; readonly answer: ExternalResponse }
  /** The run was started anew (forked, undone, reset): open requests are lost. */
  | { readonly kind: 'restarted' };

/** The address's parameter that lets a page join, and the path of the WebSocket. */
export const joinParameter = 'proxy';
export const joinPath = '/proxy';
