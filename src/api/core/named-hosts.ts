// Infers from a container's settings which Services its program calls. The picture draws these
// calls, and a stand-in performs them.
import { definedFields } from '#lib/defined-fields.ts';

export interface NamedHost {
  /** The first label of the host name: a Service, if one of this name exists. */
  readonly name: string;
  /** Set if the name was qualified, as in `db.shop` or `db.shop.svc.cluster.local`. */
  readonly namespace?: string;
  readonly port?: number;
  /** The text is definitely an address. A bare word is one only if such a Service exists. */
  readonly isAddress: boolean;
}

/** A variable, an argument (its key is '') or an entry of a ConfigMap. */
export interface Setting {
  readonly key: string;
  readonly value: string;
}

const label = '[a-z](?:[a-z0-9-]{0,61}[a-z0-9])?';
const hostAndPort = new RegExp(`^(${label}(?:\\.${label})*)\\.?(?::(\\d{1,5}))?$`);
const addressKey =
  /(addr|address|host|hostname|hosts|url|uri|endpoint|server|servers|service|upstream|backend|broker|brokers)$/i;
/** The nginx directives that define or use a group of servers. */
const groupKey = /(upstream|_pass)$/;
const schemePorts = new Map([
  ['http', 80],
  ['https', 443],
]);
/** In code and data, `stars:4` is a field with its value. */
const sourceFile = /\.([cm]?js|ts|json|py|rb|php|sql|cql|css|html?|csv|md)$/i;
const fieldWithNumber = /[{,]\s*([a-z][\w-]*:\d+)(?=\s*[,;}])/g;
/** Nothing that an app calls listens outside this range. */
const usualPorts = { least: 20, most: 65_535 };
/** Only this many characters of a setting are searched. */
export const longestSetting = 20_000;

/**
 * Returns each host once, in the order of the settings. Names outside the cluster, such as
 * `api.example.com`, are left out.
 */
export function findNamedHosts(settings: Iterable<Setting>): readonly NamedHost[] {
  const found = new Map<string, NamedHost>();
  const texts = [...settings].map(({ key, value }) => ({
    key,
    text: value.slice(0, longestSetting),
  }));
  // One file may define a group that another one uses.
  const groups = new Set(texts.flatMap(({ text }) => findServerGroups(text)));
  for (const { key, text } of texts) {
    const words = text.split(/[\s,;"'=()]+/);
    const fields = new Set(text.includes('{') ? findFields(text) : []);
    for (const [index, word] of words.entries()) {
      const followsAddressKey = addressKey.test(words[index - 1]?.replace(/:$/, '') ?? key);
      const host = readHost(word, followsAddressKey, sourceFile.test(key) || fields.has(word));
      // A group is often named after the Service in its `server` line.
      if (
        host?.namespace === undefined &&
        groups.has(host?.name ?? '') &&
        groupKey.test(words[index - 1] ?? '')
      )
        continue;

      const id = `${host?.name}.${host?.namespace}`;
      if (host !== undefined && found.get(id)?.isAddress !== true) found.set(id, host);
    }
  }

  return [...found.values()];
}

/** The names of nginx's `upstream` blocks. They are used like hosts, but never looked up. */
const findServerGroups = (text: string): readonly string[] =>
  [...text.matchAll(/\bupstream\s+([\w-]+)\s*\{/g)].map(([, name = '']) => name);

const findFields = (text: string): readonly string[] =>
  [...text.matchAll(fieldWithNumber)].map(([, field = '']) => field);

/** `mayBeData`: a name with a number is an address only if such a Service exists. */
function readHost(
  word: string,
  followsAddressKey: boolean,
  mayBeData: boolean,
): NamedHost | undefined {
  // Without the lookbehind, a long word is scanned again from each of its letters.
  const [, scheme = '', authority] = /(?<!\w)(\w*):\/\/(?:[^@/]*@)?([^/?#]*)/.exec(word) ?? [];
  const [, host, port] = hostAndPort.exec(authority ?? word) ?? [];
  if (host === undefined || host === 'localhost') return undefined;

  const labels = host.split('.');
  const serviceAt = labels.includes('svc') ? labels.indexOf('svc') - 2 : 0;
  if (serviceAt < 0 || (labels.length > 2 && !labels.includes('svc'))) return undefined;

  const hasAddressForm = authority !== undefined || port !== undefined || labels.includes('svc');
  if (!hasAddressForm && !followsAddressKey) return undefined;

  const [name = '', namespace] = labels.slice(serviceAt);
  // `example.com` and `db.shop` look alike.
  const isOnlyNumbered = authority === undefined && labels.length === 1 && !followsAddressKey;
  const isOddPort = Number(port) < usualPorts.least || Number(port) > usualPorts.most;
  const isDoubtful = labels.length === 2 || (isOnlyNumbered && (mayBeData || isOddPort));
  const isAddress = hasAddressForm && !isDoubtful;
  return {
    name,
    isAddress,
    ...definedFields({
      namespace,
      port: port === undefined ? schemePorts.get(scheme) : Number(port),
    }),
  };
}
