import { describe, expect, it } from 'vitest';
import { goSort } from '../go-sort.ts';
import { compileGoTemplate } from './go-template.ts';
import { JsonPath } from './jsonpath.ts';
import { kyaml } from './kyaml.ts';
import { sortBy } from './sort.ts';
import { TabWriter } from './tab-writer.ts';

const data = {
  metadata: { name: 'x', labels: { 'a.b/c': '1' } },
  items: [
    { n: 'a', v: 1, c: [{ t: 'R', s: 'True' }] },
    { n: 'b', v: 2, c: [{ t: 'R', s: 'False' }] },
  ],
  o: { a: 1, b: '<x>' },
};

describe('jsonpath', () => {
  it.each([
    ['{.metadata.name}', 'x'],
    ['{range .items[*]}{.n}={.v}{"\\n"}{end}', 'a=1\nb=2\n'],
    ['{.items[?(@.v>1)].n}', 'b'],
    ['{.items[*].c[?(@.t=="R")].s}', 'True False'],
    ['{.o}', '{"a":1,"b":"<x>"}'],
    ['{.metadata.labels.a\\.b/c}', '1'],
    ["{.metadata.labels['a\\.b/c']}", '1'],
    ['{.items[-1:].n}', 'b'],
    ['{.items[0,1].n}', 'a b'],
    ['{..t}', 'R R'],
    ['a{.missing}b', 'ab'],
    ['{range .items[*]}{.n}{range .c[*]}{.t}{end};{end}|', 'aR;bR;|'],
    ["{.items[*]['n','v']}", 'a b 1 2'],
  ])('%s', (template, text) => {
    expect(new JsonPath(template, true).print(data)).toBe(text);
  });
  it.each([
    ['{.items[0', 'unterminated array'],
    ['{.a', 'unclosed action'],
    ['{end}', 'not in range, nothing to end'],
    ['{.items[5].n}', 'array index out of bounds: index 5, length 2'],
  ])('refuses %s', (template, message) => {
    expect(() => new JsonPath(template, true).print(data)).toThrow(message);
  });
});

describe('go-template', () => {
  it.each([
    ['{{.metadata.name}} {{len .items}}', 'x 2'],
    ['{{range $i, $e := .items}}{{$i}}{{$e.n}}{{end}}', '0a1b'],
    ['{{if eq .metadata.name "x"}}yes{{else}}no{{end}}', 'yes'],
    ['{{index .metadata.labels "a.b/c"}}{{.nope}}', '1<no value>'],
    ['{{printf "%s-%d" .metadata.name 3}}', 'x-3'],
    ['{{.o}}', 'map[a:1 b:<x>]'],
    ['{{with .o}}{{.a}}{{end}}', '1'],
    [
      '{{define "T"}}[{{.}}]{{end}}{{template "T" .metadata.name}}{{block "B" 1}}{{.}}{{end}}',
      '[x]1',
    ],
    [
      '{{range $i, $e := .items}}{{if eq $i 1}}{{break}}{{end}}{{$e.n}}{{end}}{{range .items}}{{continue}}x{{end}}',
      'a',
    ],
    ['{{print 1 2 "x" 3}} {{urlquery "a b"}}', '1 2x3 a+b'],
  ])('%s', (template, text) => {
    expect(compileGoTemplate(template, true)(data)).toBe(text);
  });
  it.each([
    [
      '{{eq .metadata.name 3}}',
      'error calling eq: incompatible types for comparison: string and int',
    ],
    ['{{index .items "a"}}', 'error calling index: cannot index slice/array with type string'],
    ['{{len .nope}}', 'error calling len: reflect: call of reflect.Value.Type on zero Value'],
    ['{{if}}{{end}}', 'missing value for if'],
  ])('refuses %s', (template, message) => {
    expect(() => compileGoTemplate(template, true)(data)).toThrow(message);
  });
  it('fails on missing keys when they are not allowed', () => {
    expect(() => compileGoTemplate('{{.metadata.nope}}', false)(data)).toThrow(
      'map has no entry for key "nope"',
    );
  });
});

describe('kyaml', () => {
  it('writes texts of several lines as such, and only plain names bare', () => {
    expect(kyaml({ a: 'x\n  y\n', 'b/c': 'one', on: [1, 'z'], e: [], '1e3': [{}] }, '')).toBe(
      '{\n  "1e3": [{}],\n  a: "\\\n     x\\n\\\n    \\  y\\n\\\n    ",\n  b/c: "one",\n  e: [],\n  "on": [\n    1,\n    "z",\n  ],\n}',
    );
  });
});

describe('tables', () => {
  it('aligns blocks of lines, as tabwriter does', () => {
    const writer = new TabWriter({ minWidth: 0, padding: 2 });
    writer.write('Name:\tx\nLabels:\ta=b\n\tc=d\nData:\n  a\tb\n  cccc\td\t1\nEvents:\t<none>\n');
    expect(writer.flush()).toBe(
      'Name:    x\nLabels:  a=b\n         c=d\nData:\n  a      b\n  cccc   d  1\nEvents:  <none>\n',
    );
  });
  it('sorts names as text and quantities by value, and reverses items without the field', () => {
    const sorted = (values: readonly unknown[]): unknown[] =>
      sortBy(
        values.map((v, i) => ({ v, i })),
        '.v',
        (item) => item,
      ).map((item) => item.v ?? item.i);
    expect(sorted(['a9', 'a10', 'b'])).toEqual(['a10', 'a9', 'b']);
    expect(sorted(['1Gi', '200Mi', '5'])).toEqual(['5', '200Mi', '1Gi']);
    expect(sorted([undefined, 'x', undefined])).toEqual([2, 0, 'x']);
    expect(
      goSort(
        Array.from({ length: 20 }, (_, i) => i),
        (a, b) => a % 3 < b % 3,
      ),
    ).toEqual([9, 18, 15, 3, 12, 0, 6, 10, 7, 4, 13, 16, 1, 19, 8, 5, 11, 14, 2, 17]);
  });
});
