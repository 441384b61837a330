// The functions that read and write formats: YAML, JSON, base64, checksums, versions and URLs.
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { bytesOfText } from '#lib/byte-text.ts';
import { goJson, goJsonIndent } from '#lang/go/go-text.ts';
import { jsonKindOf } from '#lang/go/go-value.ts';
import {
  CallError,
  dictOf,
  fromJson,
  func,
  isDict,
  isList,
  Struct,
  toJson,
  withMethods,
} from '#lang/template/values.ts';
import type { Func, Funcs, Value } from '#lang/template/values.ts';
import { JsonTooDeep, parseJson } from '#lang/json/parse-json.ts';
import { parseYaml, YamlError } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { fromBase64, toBase64 } from '../files.ts';
import { compareVersions, parseRange, parseVersion, type Version } from '../semver.ts';

export const toYaml = (value: Value): string => printYaml(toJson(value)).replace(/\n$/, '');

/**
 * These functions never fail. They return the error under the `Error` key of a map, or as the only
 * item of a list.
 */
function reader(parse: (text: string) => unknown, shape: 'map' | 'list'): Func {
  const failed = (message: string): Value =>
    shape === 'map' ? dictOf({ Error: message }) : [message];

  return func(['string'], (text) => {
    try {
      const json = parse(text) ?? (shape === 'map' ? {} : []);
      const value = fromJson(json, 'float64');
      if (shape === 'map' ? isDict(value) : isList(value)) return value;

      const context = parse === parseYaml ? 'error unmarshaling JSON: while decoding JSON: ' : '';
      const type = shape === 'map' ? 'map[string]interface {}' : '[]interface {}';
      return failed(
        `${context}json: cannot unmarshal ${jsonKindOf(json)} into Go value of type ${type}`,
      );
    } catch (error) {
      if (error instanceof YamlError)
        return failed(`error converting YAML to JSON: ${error.message}`);
      // Use a fixed message, because each JavaScript engine has its own and a run must be
      // deterministic.
      if (error instanceof SyntaxError || error instanceof JsonTooDeep)
        return failed('invalid JSON');
      throw error;
    }
  });
}

const checksum = (hash: (bytes: Uint8Array) => Uint8Array): Func =>
  func(['string'], (text) => bytesToHex(hash(bytesOfText(text))));

function adler32(text: string): string {
  let [a, b] = [1, 0];
  for (const byte of bytesOfText(text)) {
    a = (a + byte) % 65521;
    b = (b + a) % 65521;
  }

  return String(b * 65536 + a);
}

function versionOf(text: string): Version {
  const version = parseVersion(text);
  if (version === undefined) throw new CallError('invalid semantic version');
  return version;
}

function semver(text: string): Struct {
  const version = versionOf(text);
  const { numbers, prerelease, metadata } = version;
  const [Major, Minor, Patch] = numbers.map(BigInt);
  const written = `${numbers.join('.')}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;
  const fields = {
    Major,
    Minor,
    Patch,
    Prerelease: prerelease,
    Metadata: metadata,
    Original: text,
    String: written,
  };

  return withMethods(new Struct('*semver.Version', written, fields), {
    Compare: func(['any'], (other) =>
      BigInt(compareVersions(version, versionOf(other instanceof Struct ? other.text : ''))),
    ),
  });
}

function urlParse(text: string): Value {
  const [, scheme = '', userinfo = '', host = '', path = '', query = '', fragment = ''] =
    /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^@/?#]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is.exec(
      text,
    ) ?? [];
  const opaque = scheme !== '' && !path.startsWith('/') ? path : '';
  return dictOf({
    scheme,
    userinfo,
    host,
    hostname: host.replace(/:\d*$/, ''),
    path: opaque === '' ? path : '',
    opaque,
    query,
    fragment,
  });
}

export const formatFunctions: Funcs = {
  toYaml: func(['any'], toYaml),
  toJson: func(['any'], (value) => goJson(toJson(value))),
  toRawJson: func(['any'], (value) => goJson(toJson(value), false)),
  toPrettyJson: func(['any'], (value) => goJsonIndent(toJson(value), true, '  ')),
  fromYaml: reader(parseYaml, 'map'),
  fromYamlArray: reader(parseYaml, 'list'),
  fromJson: reader(parseJson, 'map'),
  fromJsonArray: reader(parseJson, 'list'),
  b64enc: func(['string'], toBase64),
  b64dec: func(
    ['string'],
    (text) =>
      fromBase64(text) ?? `illegal base64 data at input byte ${text.search(/[^A-Za-z\d+/]|$/)}`,
  ),
  sha1sum: checksum(sha1),
  sha256sum: checksum(sha256),
  sha512sum: checksum(sha512),
  adler32sum: func(['string'], adler32),
  urlParse: func(['string'], urlParse),
  semver: func(['string'], semver),
  semverCompare: func(['string', 'string'], (range, version) => {
    const admits = parseRange(range);
    if (admits === undefined) throw new CallError(`improper constraint: ${range}`);
    return admits(versionOf(version));
  }),
};
