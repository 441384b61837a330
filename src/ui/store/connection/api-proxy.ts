// Connects a page to the API proxy that served it. Requests from a real kubectl arrive over a
// WebSocket, and go to the session like any other input.
import { joinParameter, joinPath, type FromPage, type ToPage } from '#session/page-protocol.ts';
import type { ExternalCommand } from '#actions/command.ts';
import { say } from '../../i18n/say.ts';
import type { SessionClient } from './session-client.ts';
import type { TerminalStore } from '../mirror/terminal-store.ts';
import { Store } from '../base/store.ts';
import { messageOf } from '../base/errors.ts';
import { uiLabels } from '../../labels/ui.ts';
import { stored } from '../../storage/registry.ts';
import type { PageStorage } from '../../storage/page-storage.ts';

export interface ApiProxyState {
  /** `absent`: this page was not served by the API proxy. */
  readonly link: 'absent' | 'joining' | 'joined' | 'replaced' | 'lost';
  readonly kubeconfig: string;
  readonly url: string;
  /** The number of requests so far. */
  readonly requests: number;
}

const reconnectMs = 2000;

/** Moves the token from the URL to sessionStorage, so that a copied URL doesn't leak it. */
function takeToken(storage: PageStorage): string | undefined {
  const address = new URL(location.href);
  const token = address.searchParams.get(joinParameter);
  if (token === null) return storage.read(stored.proxyToken);

  storage.write(stored.proxyToken, token);
  address.searchParams.delete(joinParameter);
  history.replaceState(history.state, '', address);
  return token;
}

interface Dependencies {
  readonly session: SessionClient;
  readonly storage: PageStorage;
  readonly terminal: TerminalStore;
}

/** `page.apiProxy`: the connection to the API proxy. Components read it with `useApiProxy`. */
export class ApiProxyStore extends Store<ApiProxyState> {
  private readonly session: SessionClient;
  private readonly storage: PageStorage;
  private readonly terminal: TerminalStore;
  private socket: WebSocket | undefined;
  /**
   * kubectl sends an id per invocation. Only the first request of each is shown in the terminal.
   */
  private lastKubectl = '';

  constructor({ session, storage, terminal }: Dependencies) {
    super({
      link: 'absent',
      kubeconfig: '',
      url: '',
      requests: 0,
    });
    this.session = session;
    this.storage = storage;
    this.terminal = terminal;
  }

  /** Whether the API proxy served this page. False before `join`. */
  isPresent(): boolean {
    return this.state.link !== 'absent';
  }

  /**
   * Whether the page is connected to the API proxy. If so, it must keep running in a hidden tab.
   */
  isJoined(): boolean {
    return this.state.link === 'joined';
  }

  /** Connects if the URL or this tab has a token, and reconnects whenever the socket closes. */
  join(): void {
    const token = takeToken(this.storage);
    if (token === undefined) return;
    this.session.onExternalResponse((id, answer) => this.send({ kind: 'answer', id, answer }));
    this.session.onRestart(() => this.send({ kind: 'restarted' }));
    this.open(token);
  }

  private open(token: string): void {
    this.setState({ link: 'joining' });

    const address = new URL(joinPath, location.href);
    address.protocol = 'ws:';
    address.search = new URLSearchParams({ [joinParameter]: token }).toString();

    const mine = new WebSocket(address);
    this.socket = mine;
    mine.addEventListener('message', (event: MessageEvent<string>) =>
      this.receive(JSON.parse(event.data) as ToPage),
    );
    mine.addEventListener('close', () => {
      if (this.socket !== mine) return;
      this.socket = undefined;
      if (this.state.link === 'replaced') return;
      this.setState({ link: 'lost' });
      setTimeout(() => this.open(token), reconnectMs);
    });
  }

  private send(message: FromPage): void {
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(message));
  }

  private receive(message: ToPage): void {
    switch (message.kind) {
      case 'welcome':
        this.setState({ link: 'joined', kubeconfig: message.kubeconfig, url: message.url });
        return;
      case 'replaced':
        this.setState({ link: 'replaced' });
        return;
      case 'command':
        this.perform(message.command);
    }
  }

  private perform(command: ExternalCommand): void {
    if (command.do === 'request') {
      this.setState((state) => ({ requests: state.requests + 1 }));
      this.showInTerminal(command);
    }

    this.session.command(command).catch((problem: unknown) => {
      if (command.do === 'request')
        this.send({
          kind: 'answer',
          id: command.id,
          answer: {
            answer: 'fail',
            message: messageOf(problem),
          },
        });
    });
  }

  private showInTerminal({ request }: ExternalCommand & { readonly do: 'request' }): void {
    const { 'kubectl-command': command, 'kubectl-session': run } = request.headers;
    if (command === undefined || run === undefined || run === this.lastKubectl) return;
    this.lastKubectl = run;
    this.terminal.showNote(`${command}  # ${say(uiLabels['apiProxy.from']())}`);
  }
}
