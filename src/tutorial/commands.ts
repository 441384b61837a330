// Finds the commands in a shell block, leaving out prompts, comments and sample output.
import { shellPrompt } from '#actions/pasted/characters.ts';

/** A block without a prompt counts as shell code only if it starts with one of these. */
const knownPrograms = new Set(
  `kubectl k kubeadm helm kustomize minikube kind k3d etcdctl etcdutl crictl ctr docker podman
  gcloud aws az eksctl istioctl argocd flux terraform vagrant git make go npm pip python python3
  brew apt apt-get yum dnf apk sudo systemctl journalctl ssh scp curl wget nslookup dig ping nc ip
  openssl base64 jq yq cat echo printf printenv env export unset alias source cd pwd ls mkdir rm cp
  mv touch chmod tar tee grep sed awk head tail ps id df kill hostname watch sleep vi vim nano sh
  telnet redis-cli psql chown ln whoami uname bash exit for while until if`.split(/\s+/),
);

/** These also start a comment or a redirection, so they need more evidence. */
const ambiguousPrompt = /^\s*[#>] +/;

const isBlankOrComment = (line: string): boolean => /^\s*(#|\/\/ |$)/.test(line);

function startsWithKnownProgram(line: string): boolean {
  // A table row can start with a program's name, as in `minikube   Ready   control-plane`.
  if (/^\S+ {2,}\S+ {2,}\S/.test(line)) return false;
  if (/^\s*(minikube|kind|docker)\s*$/.test(line)) return false;
  return knownPrograms.has(line.trim().split(/\s/)[0] ?? '');
}

function looksLikeCommand(line: string): boolean {
  if (startsWithKnownProgram(line) || /^\s*[A-Za-z_]\w*=/.test(line)) return true;

  const isTableRow = /^\S+( {2,}|\t)/.test(line);
  const isResult = /^[\w.]+(\/\S+| "\S+") ([a-z]+ed|successfully)\b/.test(line);
  return (
    !isTableRow &&
    !isResult &&
    /^\s*(\(|\[\[? |\{$|(\.{0,2}\/|[a-z$])[\w./-]*(\s|\(\)|$))/.test(line)
  );
}

const tokens =
  /\\[^]|'[^']*'|"(?:\\[^]|\$\([^()]*\)|[^"\\])*"|(?<!\S)#.*|<<<|<<[\w-]+>>|<<-? *\\?["']?([A-Za-z_][\w-]*)["']?|[^\s\\'"();|&<]+|&&|[^ \t]/g;
const openers = new Set(['if', 'for', 'while', 'until', 'case', '{']);
const closers = new Set(['fi', 'done', 'esac', '}']);
const separators = new Set(['\n', ';', '|', '&', '&&', '(', ')', '{', 'do', 'then', 'else']);

/**
 * Returns whether the shell would prompt for another line, and the heredoc delimiters so far. The
 * shell's own parser is too large for `embed.js`, and rejects placeholders.
 */
function scan(code: string): { isOpen: boolean; delimiters: string[] } {
  const delimiters: string[] = [];
  let compounds = 0;
  let parentheses = 0;
  let previous = '\n';
  for (const [token, delimiter] of code.matchAll(tokens)) {
    if (token === "'" || token === '"') return { isOpen: true, delimiters };
    if (token.startsWith('#')) continue;
    if (delimiter !== undefined) delimiters.push(delimiter);
    if (separators.has(previous) && openers.has(token)) compounds++;
    if (separators.has(previous) && closers.has(token)) compounds--;
    if (token === '(') parentheses++;
    if (token === ')' && parentheses > 0) parentheses--;
    previous = token;
  }

  const isOpen = compounds > 0 || parentheses > 0 || ['\\', '|', '&&'].includes(previous);
  return { isOpen, delimiters };
}

/** Completes the command that starts with `first`, removing its remaining lines from `rest`. */
function takeCommand(first: string, rest: string[], hasPrompt: boolean): string {
  const hasSecondPrompt = hasPrompt && rest[0]?.startsWith('> ') === true;
  const nextLine = () => (hasSecondPrompt ? rest.shift()?.replace(/^> ?/, '') : rest.shift());
  const lines: string[] = [];
  const code: string[] = [];
  let heredocs = 0;
  for (let line: string | undefined = first; line !== undefined; line = nextLine()) {
    lines.push(line.trimEnd());
    code.push(line.trimEnd());
    if (line.trimEnd().endsWith('\\')) continue;

    const { isOpen, delimiters } = scan(code.join('\n'));
    while (heredocs < delimiters.length && rest.length > 0) {
      const body = nextLine() ?? '';
      const isEnd = body.replace(/^\t+/, '').trimEnd() === delimiters[heredocs];
      lines.push(isEnd ? body.trim() : body);
      if (isEnd) heredocs++;
    }

    if (!isOpen) break;
  }

  return lines.join('\n');
}

/** Splits a script into its commands, without guessing at prompts or output. */
export function splitScript(text: string): string[] {
  const rest = text.split('\n');
  const commands: string[] = [];
  for (let line = rest.shift(); line !== undefined; line = rest.shift())
    if (!isBlankOrComment(line)) commands.push(takeCommand(line.trim(), rest, false));
  return commands;
}

function findPrompt(lines: readonly string[]): RegExp | undefined {
  const first = lines.find((line) => !isBlankOrComment(line)) ?? '';
  if (startsWithKnownProgram(first)) return undefined;
  if (lines.some((line) => shellPrompt.test(line))) return shellPrompt;
  return lines.some((line) => afterPrompt(line, ambiguousPrompt)) ? ambiguousPrompt : undefined;
}

function afterPrompt(line: string, prompt: RegExp): string | undefined {
  const command = line.replace(prompt, '');
  // curl's progress table starts with `% Total`.
  if (command === line || isBlankOrComment(command) || /^Total /.test(command)) return undefined;
  if (prompt === shellPrompt) return command;

  const isProse = /^(if|for|while|until|make|go) /.test(command);
  return startsWithKnownProgram(command) && !isProse ? command : undefined;
}

/** The commands in a block. `isShell` means that the author labeled it as shell code. */
export function findCommands(text: string, isShell: boolean): string[] {
  const rest = text.split('\n');
  const prompt = findPrompt(rest);
  const commands: string[] = [];
  let isInOutput = false;
  for (let line = rest.shift(); line !== undefined; line = rest.shift()) {
    // A block without prompts may still show the prompts of a shell that it opens in a pod.
    const prompted = afterPrompt(line, prompt ?? shellPrompt);
    if (prompted !== undefined) {
      commands.push(takeCommand(prompted, rest, true));
      isInOutput = true;
    }

    if (prompt !== undefined || prompted !== undefined || isBlankOrComment(line)) continue;

    const isKnown: boolean =
      (!isInOutput || /^(\S+ \S|exit$)/.test(line)) && startsWithKnownProgram(line);
    const isPlausible = isShell ? looksLikeCommand(line) : /^\w+=["'$`]/.test(line);
    isInOutput = !isKnown && (isInOutput || !isPlausible);
    if (!isInOutput) commands.push(takeCommand(line.trim(), rest, false));
    else if (commands.length === 0) break;
  }

  // Drop JSON. A leading brace starts JSON far more often than a group of commands.
  return commands.filter((command) => !/^\{\s*["{.]/.test(command));
}

/** The command on one line, without the body of a heredoc. */
export function commandLine(command: string): string {
  return command.replaceAll('\\\n', ' ').replace(/(<<.*)\n[^]*/, '$1');
}

/** The files, folders and URLs that a command passes to kubectl or helm as manifests. */
export function manifestArguments(command: string): string[] {
  return commandLine(command)
    .split(/[|;&\n]| -- /)
    .filter((part) => /\b(kubectl|k|helm) /.test(part) && !/ logs /.test(part))
    .flatMap((part) => [
      ...part.matchAll(/ (?:-[fk]|--filename|--values|--patch-file)[ =]+["']?([\w.~/][^\s"')]*)/g),
    ])
    .map(([, path = '']) => path.replace(/^\.\/(?=.)/, ''));
}
