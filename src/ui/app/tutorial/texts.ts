// The UI text for the Markdown tutorial page.
import { defineTexts } from '#text/text.ts';

export const texts = defineTexts('tutorial', {
  title: 'Run a Kubernetes tutorial',
  about:
    'Enter the URL of a Markdown file or a GitHub repository, or drop a file or folder here. Its commands run in a cluster simulated in this tab.',
  consent:
    'Opening it downloads the tutorial, its images, and the files next to it that its commands use, from {{host}}.',
  url: 'Tutorial URL',
  open: 'Open',
  example: 'Try the example',
  chapter: 'Chapter',
  image: 'Image: {{name}}',
  loadImages: 'Load images from {{host}}',
  noChapter: "The link points to {{name}}, which isn't among the files that you opened.",
  reading: 'Reading the Markdown…',
  noParser: "Part of this page couldn't be loaded. Check your connection, and reload.",
  notRendered:
    "This Markdown couldn't be displayed. It's too complex to read in a few seconds, or has more than {{elements, number}} elements, {{codeBlocks, number}} code blocks or {{depth}} levels of nesting.",
  badUrl: 'Enter a public https:// URL.',
  failed:
    "Couldn't load {{url}}. It must be a Markdown file that other sites are allowed to read (CORS).",
  incomplete:
    "Some files couldn't be loaded from GitHub. If a command can't find one, download the repository and drop its folder here.",
  noMarkdown: 'No Markdown file found.',
  unreadable: "Couldn't read these files. Try a smaller folder.",
});
