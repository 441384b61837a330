// WordPress and the guestbook: pages that need a database and show an error without it.
import { notSimulated } from '#lib/not-simulated.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { DnsError, resolve } from '#wire/dns/dns-resolver.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import type { Reply } from '../data/redis-store.ts';
import { askOnce } from '../data/session-server.ts';
import type { SqlAnswer, SqlQuestion } from '../data/sql-server.ts';
import { isUnreachable, traceCall } from '../traced-call.ts';
import { serveTasks } from '#images/http-app.ts';
import { imageProgram } from '#images/image-content.ts';

const html = (
  status: number,
  body: string,
  headers: Readonly<Record<string, string>> = {},
): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/html; charset=UTF-8', ...headers },
  body,
});

/** Why the database cannot be used; undefined when it can. */
function* findDatabaseProblem(host: Host): Task<string | undefined> {
  const [name = 'mysql', port = '3306'] = (host.env['WORDPRESS_DB_HOST'] ?? 'mysql').split(':');
  const login = {
    user: host.env['WORDPRESS_DB_USER'] ?? 'example username',
    password: host.env['WORDPRESS_DB_PASSWORD'],
    database: host.env['WORDPRESS_DB_NAME'] ?? 'wordpress',
  };

  try {
    const server = { host: name, port: Number(port) };
    const call = askOnce<SqlQuestion, SqlAnswer>(
      host,
      'mysql',
      server,
      { login },
      `login ${login.user}`,
    );

    return (yield* traceCall(host, server, call, ({ error }) => error)).error;
  } catch (error) {
    if (isUnreachable(error)) return error.message;
    throw error;
  }
}

const wordpress: Program = {
  name: imageProgram('wordpress'),
  *main(host) {
    host.usage.memoryBytes = 60_000_000;

    const version = host.env['TERRARIUM_VERSION'] ?? '6.9.0';
    const marker = '/var/www/html/wp-includes/version.php';
    if (!host.disk.exists(marker)) {
      host.output.error('WordPress not found in /var/www/html - copying now...\n');
      yield* host.clock.sleep(800);
      host.disk.write(marker, `<?php\n$wp_version = '${version}';\n`);
      host.disk.write(
        '/var/www/html/index.php',
        "<?php\nrequire __DIR__ . '/wp-blog-header.php';\n",
      );
      host.output.error('Complete! WordPress has been successfully copied to /var/www/html\n');
      host.output.error(
        "No 'wp-config.php' found in /var/www/html, but 'WORDPRESS_...' variables supplied; copying 'wp-config-docker.php'\n",
      );
    }

    host.output.error("AH00094: Command line: 'apache2 -D FOREGROUND'\n");
    return yield* serveTasks(host, [80], function* ({ path }) {
      const problem = yield* findDatabaseProblem(host);
      if (problem !== undefined) {
        host.output.error(`PHP Warning:  mysqli_real_connect(): ${problem}\n`);
        return html(
          500,
          '<!DOCTYPE html>\n<html>\n<head><title>Database Error</title></head>\n' +
            '<body><h1>Error establishing a database connection</h1></body>\n</html>\n',
        );
      }

      if (path === '/wp-admin/install.php')
        return html(
          200,
          '<!DOCTYPE html>\n<html>\n<head><title>WordPress &rsaquo; Installation</title></head>\n<body><h1>Welcome</h1></body>\n</html>\n',
        );
      return html(302, '', { location: '/wp-admin/install.php' });
    });
  },
};

const wp: Program = {
  name: imageProgram('wp'),
  *main(host, args) {
    const isKnown = args.join(' ').startsWith('core version');
    if (isKnown) host.output.write(`${host.env['TERRARIUM_VERSION'] ?? '6.9.0'}\n`);
    else host.output.error(`${notSimulated(`wp ${args.join(' ')}`)}\n`);
    return isKnown ? 0 : 1;
  },
};

/** The first of the names that resolves, or else the first. */
function* findExistingName(host: Host, names: readonly string[]): Task<string> {
  for (const name of names) {
    try {
      yield* resolve(host, name);
      return name;
    } catch (error) {
      if (!(error instanceof DnsError)) throw error;
    }
  }

  return names[0] ?? '';
}

/**
 * The guestbook's PHP page. It writes to the leader and reads from the followers, whatever they are
 * named in this version of the example.
 */
const guestbook: Program = {
  name: imageProgram('guestbook-frontend'),
  *main(host) {
    host.usage.memoryBytes = 30_000_000;
    host.output.error("AH00094: Command line: 'apache2 -D FOREGROUND'\n");
    return yield* serveTasks(host, [80], function* ({ path, query }) {
      if (!path.startsWith('/guestbook.php'))
        return html(
          200,
          '<html ng-app="redis">\n<head><title>Guestbook</title></head>\n<body><h2>Guestbook</h2></body>\n</html>\n',
        );

      const value = (name: string): string => query.find(([each]) => each === name)?.[1] ?? '';
      const isWrite = value('cmd') === 'set';
      const names = isWrite
        ? ['redis-leader', 'redis-master']
        : ['redis-follower', 'redis-replica', 'redis-slave', 'redis-master'];
      const words = isWrite ? ['SET', value('key'), value('value')] : ['GET', value('key')];
      const server = { host: yield* findExistingName(host, names), port: 6379 };
      try {
        const reply = yield* traceCall(
          host,
          server,
          askOnce<readonly string[], Reply>(host, 'redis', server, words, words.join(' ')),
        );
        const body = isWrite
          ? '{"message": "Updated"}'
          : `{"data": ${JSON.stringify(reply ?? '')}}`;

        return { status: 200, headers: { 'content-type': 'application/json' }, body };
      } catch (error) {
        if (!isUnreachable(error)) throw error;
        return html(
          500,
          'Fatal error: Uncaught exception Predis\\Connection\\ConnectionException\n',
        );
      }
    });
  },
};

export const webApps: readonly Program[] = [wordpress, wp, guestbook];
