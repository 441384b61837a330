// Monaco in its own lazily loaded chunk, with only what a YAML file needs. Its built-in language
// services aren't used; problems come from the cluster's rules.
import * as monaco from 'monaco-editor/editor';
import 'monaco-editor/languages/definitions/yaml/register';
import 'monaco-editor/editor/contrib/suggest/browser/suggestController';
import 'monaco-editor/features/codeAction/register';
import 'monaco-editor/features/codicon/register';
import 'monaco-editor/features/comment/register';
import 'monaco-editor/features/find/register';
import 'monaco-editor/features/folding/register';
import 'monaco-editor/features/hover/register';
import 'monaco-editor/features/linesOperations/register';
import 'monaco-editor/features/wordOperations/register';
import EditorWorker from 'monaco-editor/editor/editor.worker?worker';

(self as unknown as { MonacoEnvironment: unknown }).MonacoEnvironment = {
  getWorker: () => new EditorWorker(),
};

monaco.languages.setLanguageConfiguration('yaml', {
  comments: { lineComment: '#' },
  folding: { offSide: true },
  brackets: [
    ['{', '}'],
    ['[', ']'],
  ],
  autoClosingPairs: [
    { open: '{', close: '}' },
    { open: '[', close: ']' },
    { open: '"', close: '"' },
    { open: "'", close: "'" },
  ],
  onEnterRules: [
    { beforeText: /:\s*$/, action: { indentAction: monaco.languages.IndentAction.Indent } },
    {
      beforeText: /^\s*-\s+\S.*$/,
      action: { indentAction: monaco.languages.IndentAction.None, appendText: '  ' },
    },
  ],
});

function color(name: string): string {
  const value = getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  // Built style sheets use the short form #fff, which Monaco doesn't accept.
  return /^#[0-9a-f]{3}$/i.test(value) ? value.replace(/[0-9a-f]/gi, '$&$&') : value;
}

/** Applies the page's colors to the editor. Call it again when the theme changes. */
export function useTheme(theme: 'light' | 'dark'): void {
  monaco.editor.defineTheme('terrarium', {
    base: theme === 'dark' ? 'vs-dark' : 'vs',
    // Only keys have a color, as in the light editor.
    inherit: false,
    rules: [
      { token: '', foreground: color('--text') },
      { token: 'type', foreground: color('--yaml-key') },
      { token: 'comment', foreground: color('--text-faint') },
    ],
    colors: {
      'editorBracketHighlight.foreground1': color('--text'),
      'editorBracketHighlight.foreground2': color('--text'),
      'editorBracketHighlight.foreground3': color('--text'),
      'editor.background': color('--raised'),
      'editor.foreground': color('--text'),
      'editorLineNumber.foreground': color('--text-faint'),
      'editor.lineHighlightBackground': color('--surface'),
      'editorHoverWidget.background': color('--raised'),
      'editorHoverWidget.foreground': color('--text'),
      'editorHoverWidget.border': color('--line-strong'),
      'scrollbarSlider.background': color('--line'),
    },
  });
  monaco.editor.setTheme('terrarium');
}

export { monaco };

// The bundled font may arrive after Monaco has measured its fallback.
document.fonts.addEventListener('loadingdone', () => monaco.editor.remeasureFonts());
