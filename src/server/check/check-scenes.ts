// Plays the scripted scenes of a post, each in its own cluster.
import type { Nodes } from 'mdast';
import { formatText } from '#text/formats.ts';
import { findScenes, type FoundScene } from '#scripted/markup.ts';
import { parseScript } from '#scripted/parse-script.ts';
import { recordScript } from '#scripted/record.ts';
import { frameMs } from '#scripted/script.ts';
import { ScriptError, type Mistake } from '#scripted/texts.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { markdownParser } from '#tutorial/markdown.ts';
import type { CheckOptions, StepResult } from './check-tutorial.ts';

type Files = Pick<CheckOptions, 'findFiles'>;

const title = '<terrarium-scene>';

async function checkScene(scene: FoundScene, { findFiles }: Files): Promise<StepResult> {
  const result = { line: scene.line, title, output: '' };
  const failed = ({ line, sentence }: Mistake): StepResult => ({
    ...result,
    line: line === 0 ? scene.line : scene.linesBefore + line,
    verdict: 'failed',
    notes: [formatText(sentence.text, sentence.params, 'en')],
  });

  const src = scene.attributes['src']?.replace(/^\.?\//, '');
  const [file] = src === undefined ? [] : await findFiles(src, false);
  if (src !== undefined && file === undefined)
    return { ...result, verdict: 'failed', notes: [`src: couldn't read ${src}. Try --files.`] };

  try {
    const manifest = [scene.manifest ?? [], file?.text ?? []].flat().join('---\n') || undefined;
    const { frames, warnings } = recordScript(
      parseScript({ ...scene, manifest }, 'en'),
      openCluster,
    );
    if (warnings[0] !== undefined) return failed(warnings[0]);

    const notes = [`plays for ${Math.round((frames.length * frameMs) / 1000)} seconds`];
    return { ...result, verdict: 'passed', notes };
  } catch (error) {
    if (error instanceof ScriptError) return failed(error.mistake);
    throw error;
  }
}

/** Whether Markdown passes each of the scene's scripts through as raw HTML, in one piece. */
function survivesMarkdown({ markup }: FoundScene, html: readonly string[]): boolean {
  const scripts = markup.match(/<script\b[^]*?<\/script>/g) ?? [];
  return scripts.every((script) => html.some((each) => each.includes(unindented(script))));
}

const unindented = (text: string): string => text.replace(/^[ \t>]+/gm, '');

function htmlIn(node: Nodes): string[] {
  if (node.type === 'html') return [unindented(node.value)];
  return 'children' in node ? node.children.flatMap(htmlIn) : [];
}

/** One result for each scene. A failure has the line of its mistake. */
export async function* checkScenes(
  post: string,
  files: Files,
  isMarkdown = true,
): AsyncIterable<StepResult> {
  const html = htmlIn(markdownParser().parse(post));
  const notes = ['Markdown would reformat its script. Put a blank line before each <script>.'];

  for (const scene of findScenes(post)) {
    if (!isMarkdown || survivesMarkdown(scene, html)) yield await checkScene(scene, files);
    else yield { line: scene.line, title, output: '', verdict: 'failed', notes };
  }
}

/** The post with blank lines in place of its scripted scenes, whose blocks aren't the tutorial's. */
export function withoutScenes(post: string): string {
  return findScenes(post).reduce(
    (text, { markup }) => text.replace(markup, markup.replace(/[^\n]/g, '')),
    post,
  );
}
