// The programs that need user interaction: vi, vim, nano and git.
import { notSimulated } from '#lib/not-simulated.ts';
import { readOptions } from '#client/options.ts';
import { readImageFacts } from '#images/image-facts.ts';
import type { Host, Program } from '#kernel/host.ts';
import { editText, type EditorFiles, type EditRequest } from '#wire/editor.ts';
import { applet, simple } from './coreutils/applet.ts';
import { absolutePath, exists, readFileText, refusalOf, whyUnreadable } from './files.ts';

/** Returns the error if the disk rejects the write. */
function tryToWrite({ disk }: Host, path: string, text: string): string | undefined {
  try {
    disk.write(path, text);
    return undefined;
  } catch (error) {
    const refusal = refusalOf(error);
    if (refusal === undefined) throw error;
    return refusal.why;
  }
}

/** vi's `:r name` and `:w name`, with Vim's messages. */
function filesOf(host: Host, openPath: string): EditorFiles {
  const lineCount = (text: string) => text.match(/[^\n]*\n|[^\n]+$/g)?.length ?? 0;
  return {
    write: (text) => tryToWrite(host, openPath, text),
    otherFile({ verb, name }, text) {
      const path = absolutePath(host, name.replace(/^~(?=\/)/, host.env['HOME'] ?? '/root'));
      if (verb === 'read') {
        const read = readFileText(host.disk, path);
        if (read === undefined) return { message: `E484: Can't open file ${name}` };
        return { message: `"${name}" ${lineCount(read)}L`, text: read };
      }

      const isNew = !exists(host.disk, path);
      if (!isNew && verb === 'write' && path !== openPath)
        return { message: 'E13: File exists (add ! to override)' };
      if (tryToWrite(host, path, text) !== undefined)
        return { message: `"${name}" E212: Can't open file for writing` };
      return { message: `"${name}" ${isNew ? '[New] ' : ''}${lineCount(text)}L written` };
    },
  };
}

function editor(name: string, keys: EditRequest['keys']): Program {
  return applet(name, function* (host, args) {
    const files = readOptions(args, '').operands.filter((operand) => !operand.startsWith('+'));
    if (files.length === 0) {
      host.output.error(
        `${name}: Terrarium's editor needs the name of a file, as in: ${name} pod.yaml\n`,
      );

      return 1;
    }

    // Require a terminal in a container, so that a pod's script can't open an editor.
    if (readImageFacts(host.env) !== undefined && host.env['TERM'] === undefined) {
      host.output.error(`${name}: the input is not a terminal; use kubectl exec -it\n`);
      return 1;
    }

    for (const what of files) {
      const path = absolutePath(host, what);
      const text = exists(host.disk, path) ? readFileText(host.disk, path) : '';
      if (text === undefined) {
        host.output.error(`${name}: ${what}: ${whyUnreadable(host.disk, path)}\n`);
        return 1;
      }

      yield* editText(host, { what, text, keys }, filesOf(host, path));
    }

    return 0;
  });
}

/** Web pages can't reach Git servers, so this only explains the workaround. */
export const git = simple('git', (host) => {
  host.output.error(
    `git: ${notSimulated('Git', "Download the repository as a zip file and drop it on this page, or drop a folder. It lands in the laptop's home folder.")}\n`,
  );

  return 1;
});

export const editors: readonly Program[] = [
  editor('vi', 'vi'),
  editor('vim', 'vi'),
  editor('nano', 'nano'),
];
