// The interpreters and build tools in language images. They support printing their version and a
// few one-liners from tutorials; a stand-in replaces any other program.
import { notSimulated } from '#lib/not-simulated.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { traceAssumed } from '#images/guesses.ts';
import { answerWithFile, serveApp } from '#images/http-app.ts';
import { imageProgram } from '#images/image-content.ts';
import { imageVariable, readImageFacts } from '#images/image-facts.ts';
import { loopbackOf } from '#images/listening-ports.ts';
import { standIn } from '../stand-in/main.ts';

/** Each interpreter's output for --version. */
const versions: Readonly<Record<string, (version: string) => string>> = {
  node: (version) => `v${version}`,
  npm: () => '11.6.2',
  python: (version) => `Python ${version}`,
  python3: (version) => `Python ${version}`,
  pip: () => 'pip 25.3 from /usr/local/lib/python3/site-packages/pip',
  go: (version) => `go version go${version} linux/amd64`,
  ruby: (version) => `ruby ${version} [x86_64-linux]`,
  perl: (version) =>
    `This is perl 5, version ${version.split('.')[1] ?? ''}, built for x86_64-linux-gnu`,
  php: (version) => `PHP ${version} (cli)`,
  java: (version) => `openjdk version "${version}"`,
  mvn: (version) => `Apache Maven ${version}`,
};

const interpreterNames =
  'node npm npx yarn python python2 python3 pip pip3 go ruby irb bundle rails perl php java javac jshell cargo rustc mvn'.split(
    ' ',
  );

const inlineCodeFlag = /^(-c|-e|-wle|-r|--eval)$/;

const interpreterNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    const version =
      host.env[`${name.toUpperCase()}_VERSION`] ?? host.env['TERRARIUM_VERSION'] ?? '1.0.0';
    const first = args[0];
    if (first === undefined) {
      // Without a program, it reads standard input until EOF.
      while ((yield* host.input.read()) !== undefined);
      return 0;
    }

    if (/^(--?version|-V|-v|version)$/.test(first) && args.length === 1) {
      host.output.write(`${(versions[name] ?? ((text: string) => `${name} ${text}`))(version)}\n`);
      return 0;
    }

    if (first === '-m' && /^(http\.server|SimpleHTTPServer)$/.test(args[1] ?? ''))
      return yield* serveFolder(host, args);

    const code = args.find((_, at) => inlineCodeFlag.test(args[at - 1] ?? ''));
    const statements = code === undefined ? undefined : parseStatements(code);
    if (statements === undefined) return yield* playProgram(host, name, args);
    for (const statement of statements) {
      if ('exitCode' in statement) return statement.exitCode;
      if ('sleepMs' in statement) yield* host.clock.sleep(statement.sleepMs);
      else if ('bytes' in statement) {
        host.usage.memoryBytes += statement.bytes;
        // The OOM killer checks once per second.
        yield* host.clock.sleep(1100);
      } else host.output.write(`${statement.text}\n`);
    }

    return 0;
  },
});

type Statement =
  | { readonly text: string }
  | { readonly sleepMs: number }
  | { readonly exitCode: number }
  | { readonly bytes: number };

/**
 * Parses code that only imports, prints, fills memory, sleeps and exits. Returns undefined if it
 * does anything else.
 */
function parseStatements(code: string): readonly Statement[] | undefined {
  const parts = code.match(/(?:"[^"]*"|'[^']*'|[^;\n])+/g) ?? [];
  const statements = parts
    .filter((part) => !/^\s*((import|from|use|require) |$)/.test(part))
    .map(parseStatement);

  return statements.every((statement) => statement !== undefined) ? statements : undefined;
}

function parseStatement(code: string): Statement | undefined {
  const [, verb, number = '0'] =
    /^(?:\w+\.)?(sleep|exit)[ (]*(\d[\d.]*)?\)?$/.exec(code.trim()) ?? [];
  if (verb === 'sleep') return { sleepMs: Number.parseFloat(number) * 1000 };
  if (verb === 'exit') return { exitCode: Number.parseInt(number) % 256 };

  const [, size, repeats] =
    /^\w+=(?:bytearray\(([\d*]+)\)|b?["'].["']\*\(?([\d*]+)\)?)$/.exec(
      code.replace(/\s|(?<=\d)_/g, ''),
    ) ?? [];
  const bytes = multiply(size ?? repeats ?? 'none');
  if (bytes < 1e13) return { bytes };

  const text = evaluateOneLiner(code);
  return text === undefined ? undefined : { text };
}

/** Evaluates a product such as `5*10**8`. Returns NaN for any other text. */
function multiply(text: string): number {
  let product = 1;
  for (const factor of text.replaceAll('**', '^').split('*')) {
    const [base = NaN, exponent = 1] = factor.split('^').map((digits) => Number.parseInt(digits));
    for (let left = Math.min(exponent, 64); left > 0; left--) product *= base;
  }

  return product;
}

/**
 * Runs a stand-in for the user's own program. A user who waits for its result is told that there is
 * none.
 */
function* playProgram(host: Host, name: string, args: readonly string[]): Task<number> {
  const facts = readImageFacts(host.env);
  // The stand-in uses the text after the last slash as its name, so replace slashes with a similar
  // character.
  const shown = `${name} ${args.join(' ')}`.slice(0, 60).replaceAll('/', '\u2215');
  const isMain = facts?.servers?.includes(name) !== false;
  if (!isMain && (facts.isTyped === true || host.env['TERRARIUM_TTY'] !== undefined)) {
    host.output.error(
      `${name}: ${notSimulated('packages, or code that does more than print, sleep and exit')}\n`,
    );

    return 1;
  }

  if (!isMain)
    host.output.error(
      `stand-in: this simulation cannot run your own code, so Terrarium skips ${shown}\n`,
    );

  // Trace skipped inline code too. The reader expects it to run, so a log line isn't enough of a
  // warning.
  const flag = args.find((arg) => inlineCodeFlag.test(arg));
  if (isMain && flag !== undefined) traceAssumed(host, 'step', `${name} ${flag} …`);

  const env = {
    ...host.env,
    [imageVariable]: JSON.stringify({
      image: 'its program',
      ...facts,
      servers: isMain ? [shown] : [],
    }),
  };

  return yield* standIn.main({ ...host, env, argv0: shown }, args);
}

/** `print("hi")`, `console.log('hi')`, `print bpi(2000)` */
export function evaluateOneLiner(code: string): string | undefined {
  const pi = /^\s*print bpi\((\d+)\)\s*$/.exec(code);
  // More digits would freeze the simulation.
  if (pi !== null) return Number(pi[1]) <= 20_000 ? digitsOfPi(Number(pi[1])) : undefined;

  const [, , text, sum] =
    /^\s*(?:print|console\.log|puts|echo)\s*\(?\s*(?:(["'])(.*)\1|(\d+(?:\s*[-+*]\s*\d+)?))\s*\)?;?\s*$/.exec(
      code,
    ) ?? [];
  if (text !== undefined) return text;
  if (sum === undefined) return undefined;

  const [left = 0, right] = sum.split(/[-+*]/).map(Number);
  if (right === undefined) return `${left}`;
  if (sum.includes('*')) return `${left * right}`;
  return `${sum.includes('+') ? left + right : left - right}`;
}

/**
 * Uses Machin's formula with integers, and returns `digits` significant digits, as the Job example
 * prints them.
 */
export function digitsOfPi(digits: number): string {
  const unity = 10n ** BigInt(digits + 10);
  const arctangentOfInverse = (x: bigint): bigint => {
    let term = unity / x;
    let sum = term;
    for (let n = 3n, sign = -1n; term !== 0n; n += 2n, sign = -sign) {
      term /= x * x;
      sum += (sign * term) / n;
    }

    return sum;
  };

  const text = `${4n * (4n * arctangentOfInverse(5n) - arctangentOfInverse(239n))}`;
  return `${text[0] ?? ''}.${text.slice(1, digits)}`;
}

function* serveFolder(host: Host, args: readonly string[]): Task<number> {
  const port = Number(args.find((arg) => /^\d+$/.test(arg)) ?? 8000);
  const bound = / (?:-b ?|--bind[ =])(\S+)/.exec(args.join(' '))?.[1] ?? '';
  const ip = loopbackOf(bound);
  const shown = ip ?? '0.0.0.0';
  host.output.write(`Serving HTTP on ${shown} port ${port} (http://${shown}:${port}/) ...\n`);

  const folder = / (?:-d ?|--directory[ =])(\S+)/.exec(args.join(' '))?.[1] ?? '';
  const served = folder.startsWith('/') ? folder : `${host.env['PWD'] ?? ''}/${folder}`;
  const root = served.replace(/\/+/g, '/').replace(/\/$/, '');
  const answer = ({ path }: HttpRequest): HttpResponse => {
    const file = answerWithFile(host, root, path);
    if (file.status === 200 || !path.endsWith('/')) return file;

    const names = new Set(
      host.disk
        .list(root + path)
        .map((each) => each.slice(root.length + path.length).split('/')[0] ?? ''),
    );
    const items = [...names].map((name) => `<li><a href="${name}">${name}</a></li>\n`).join('');
    return {
      ...file,
      status: 200,
      body: `<!DOCTYPE HTML>\n<title>Directory listing for ${path}</title>\n<ul>\n${items}</ul>\n`,
    };
  };

  return yield* serveApp(
    host,
    [{ port, ...definedFields({ ip }) }],
    answer,
    ({ method, path }, { status }, remote) =>
      host.output.error(
        `${remote.slice(0, remote.lastIndexOf(':'))} - - "${method} ${path} HTTP/1.1" ${status} -\n`,
      ),
  );
}

export const interpreters: readonly Program[] = interpreterNames.map(interpreterNamed);
