// Where the official database images keep their data. The registry builds images from this table,
// and the diagnosis checks manifests against it, which is why it isn't in `images/`.

export interface DatabaseImage {
  /** Matches the commands that start the server. Any other command is a client or a script. */
  readonly server: RegExp;
  readonly port: number;
  /** The default data directory. */
  readonly directory: string;
  /** The Dockerfile's VOLUME, if it isn't `directory`. */
  readonly volume?: string;
  /** The name of the variable, flag or configuration key that overrides the data directory. */
  readonly directorySetting: string;
  /** It holds a file lock, so a second server can't open the same data. */
  readonly locksData?: true;
  /** It refuses a directory that holds other files, such as a new disk's `lost+found`. */
  readonly needsEmptyDirectory?: true;
  /** It often runs without storage on purpose, as a cache or a queue. */
  readonly isOftenEphemeral?: true;
  /** Without this setting, it saves only a snapshot now and then. */
  readonly journalSetting?: RegExp;
}

const mysql: DatabaseImage = {
  server: /^(mysqld|mariadbd)$/,
  port: 3306,
  directory: '/var/lib/mysql',
  directorySetting: 'datadir',
  locksData: true,
};
const redis: DatabaseImage = {
  server: /^(redis|valkey)-server$/,
  port: 6379,
  directory: '/data',
  directorySetting: 'dir',
  journalSetting: /appendonly\W+yes/i,
  isOftenEphemeral: true,
};
// Its lock file holds a process ID, which doesn't lock out a server in another container.
const postgres: DatabaseImage = {
  server: /^postgres$/,
  port: 5432,
  directory: '/var/lib/postgresql/data',
  directorySetting: 'PGDATA',
  needsEmptyDirectory: true,
};

/** Keyed by Docker Hub repository. */
export const databaseImages: ReadonlyMap<string, DatabaseImage> = new Map(
  Object.entries<DatabaseImage>({
    cassandra: {
      server: /^cassandra$/,
      port: 9042,
      directory: '/var/lib/cassandra',
      directorySetting: 'data_file_directories',
    },
    couchdb: {
      server: /^couchdb$/,
      port: 5984,
      directory: '/opt/couchdb/data',
      directorySetting: 'database_dir',
    },
    mariadb: mysql,
    mongo: {
      server: /^mongod$/,
      port: 27017,
      directory: '/data/db',
      directorySetting: 'dbpath',
      locksData: true,
    },
    mysql,
    postgres,
    rabbitmq: {
      server: /^rabbitmq-server$/,
      port: 5672,
      directory: '/var/lib/rabbitmq/mnesia',
      volume: '/var/lib/rabbitmq',
      directorySetting: 'RABBITMQ_MNESIA_(?:BASE|DIR)',
      isOftenEphemeral: true,
    },
    redis,
    'valkey/valkey': redis,
  }),
);

const newestPostgres = 18;

/** Takes a reference such as `postgres:16`. Other vendors' builds use other paths, and don't match. */
export function findDatabaseImage(image: string): DatabaseImage | undefined {
  const [name = '', tag = ''] = image
    .replace(/^(.*\/)?library\/|^docker\.io\/|@.*/g, '')
    .split(':');
  const database = databaseImages.get(name);
  if (database !== postgres) return database;

  // Since 18, each major version has its own directory, and the volume is one level up.
  const major = Number(/^\d+/.exec(tag)?.[0] ?? newestPostgres);
  if (major < 18) return postgres;
  return {
    ...postgres,
    directory: `/var/lib/postgresql/${major}/docker`,
    volume: '/var/lib/postgresql',
  };
}

/** The path that the image declares as a VOLUME. */
export const declaredVolumeOf = ({ volume, directory }: DatabaseImage): string =>
  volume ?? directory;
