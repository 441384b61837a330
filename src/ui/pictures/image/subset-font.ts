// Cuts a font down to what one picture uses, with HarfBuzz. Its package has no wrapper for this, so
// we call the C API: https://harfbuzz.github.io/harfbuzz-hb-subset.html
import wasmUrl from 'harfbuzzjs/dist/harfbuzz-subset.wasm?url';
import { woffEncode } from 'woff-lib/woff/encode';
import { woff2Decode } from 'woff-lib/woff2/decode';

type FunctionName =
  | 'malloc'
  | `hb_blob_${'create' | 'get_data' | 'get_length'}`
  | `hb_face_${'create' | 'reference_blob'}`
  | `hb_set_${'add' | 'clear'}`
  | `hb_subset_input_${'create_or_fail' | 'set' | 'set_axis_range' | 'unicode_set'}`
  | 'hb_subset_or_fail';

/** Pointers are offsets into `memory`. */
type HarfBuzz = Record<FunctionName, (...values: number[]) => number> & {
  readonly memory: WebAssembly.Memory;
};

/** `HB_MEMORY_MODE_WRITABLE` and `HB_SUBSET_SETS_LAYOUT_FEATURE_TAG`. */
const [writable, featureSet] = [2, 6];

export interface FontUse {
  readonly url: URL;
  readonly codePoints: Set<number>;
  readonly weights: Set<number>;
  /** OpenType features, such as `kern`. */
  readonly features: readonly string[];
}

const tagOf = (name: string): number =>
  new DataView(new TextEncoder().encode(name).buffer).getUint32(0);

async function download(url: URL | string): Promise<ArrayBuffer> {
  // The bundler inlines small fonts, and the page's policy doesn't allow fetching those.
  const [, base64] = /^data:.*;base64,(.*)/.exec(String(url)) ?? [];
  if (base64) return Uint8Array.from(atob(base64), (each) => each.charCodeAt(0)).buffer;

  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.url}: HTTP ${response.status}`);
  return response.arrayBuffer();
}

function subset(hb: HarfBuzz, font: Uint8Array, use: FontUse): Uint8Array {
  const pointer = hb.malloc(font.length);
  new Uint8Array(hb.memory.buffer).set(font, pointer);

  const face = hb.hb_face_create(hb.hb_blob_create(pointer, font.length, writable, 0, 0), 0);
  const input = hb.hb_subset_input_create_or_fail();
  for (const code of use.codePoints) hb.hb_set_add(hb.hb_subset_input_unicode_set(input), code);

  const features = hb.hb_subset_input_set(input, featureSet);
  hb.hb_set_clear(features);
  for (const name of use.features) hb.hb_set_add(features, tagOf(name));

  const [lightest, boldest] = [Math.min(...use.weights), Math.max(...use.weights)];
  hb.hb_subset_input_set_axis_range(input, face, tagOf('wght'), lightest, boldest, lightest);

  const result = hb.hb_subset_or_fail(face, input);
  if (result === 0) throw new Error(`${use.url}: can't subset the font`);

  const blob = hb.hb_face_reference_blob(result);
  const start = hb.hb_blob_get_data(blob, 0);
  return new Uint8Array(hb.memory.buffer, start, hb.hb_blob_get_length(blob)).slice();
}

/** A WOFF file for each use of a variable WOFF2 font. Rejects if a download fails. */
export async function subsetFonts(uses: readonly FontUse[]): Promise<readonly Uint8Array[]> {
  // Each export has its own instance, so nothing in it has to be freed.
  const { instance } = await WebAssembly.instantiate(await download(wasmUrl));

  return Promise.all(
    uses.map(async (use) => {
      const font = await woff2Decode(await download(use.url));
      return woffEncode(subset(instance.exports as HarfBuzz, font, use));
    }),
  );
}
