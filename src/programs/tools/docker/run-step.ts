// A Dockerfile's RUN step: a shell runs on the image's files in its own root folder, and its
// changes become part of the image.
import { notSimulated } from '#lib/not-simulated.ts';
import type { FileAttributes, PrivilegedHost } from '#kernel/host.ts';
import { normalizePath } from '#kernel/machine/path.ts';
import type { Task } from '#kernel/task.ts';
import type { ImageContent } from '#images/image-content.ts';
import { attributesVariable, readImageAttributes } from '#images/image-attributes.ts';
import { imageVariable } from '#images/image-facts.ts';
import { folderMarker } from '#wire/files/folder-marker.ts';

/** Programs that the image lacks are stand-ins. Throws if the step fails. */
export function* runStep(
  host: PrivilegedHost,
  content: ImageContent,
  [program = '', ...args]: readonly string[],
  buildArgs: Readonly<Record<string, string>>,
): Task<ImageContent> {
  const { disk, output } = host;
  const root = `/var/lib/docker/build/${host.random.hex(12)}`;
  const facts = {
    image: 'the image being built',
    programs: content.programs,
    isStandIn: true,
    servers: [],
  };
  const shell = host.os.spawn({
    program: 'bash',
    args: ['-c', '"$@"', 'sh', program, ...args],
    env: {
      ...buildArgs,
      ...content.env,
      PWD: content.workingDir ?? '/',
      [imageVariable]: JSON.stringify(facts),
    },
    root,
    imageFiles: { ...content.files, [`${content.workingDir ?? '/tmp'}/${folderMarker}`]: '' },
    onOutput: (_, text) => output.error(text),
  });

  try {
    const { code } = yield* shell.wait();
    if (code !== 0) {
      const failure = `process ${JSON.stringify([program, ...args].join(' '))} did not complete successfully: exit code: ${code}`;
      const gap = notSimulated(
        'the internet, or every file of a base image',
        'Leave out a step that fails only for that.',
      );
      throw new Error(`ERROR: failed to build: failed to solve: ${failure}
${gap}`);
    }

    const kept = Object.entries(content.files ?? {}).filter(
      ([path]) => !disk.exists(`${root}.removed${path}`),
    );
    const files: Record<string, string> = Object.fromEntries(kept);
    const paths = disk
      .list(root)
      .map((path) => ({ path: path.slice(root.length), link: disk.readLink(path) }));
    for (const { path, link } of paths)
      if (link === undefined) files[path] = disk.readText(root + path) ?? '';
    // Images can't contain links, so a link becomes a copy of the image's file. On this disk it
    // would point to the laptop's file.
    for (const { path, link } of paths) {
      const text =
        link === undefined
          ? undefined
          : files[normalizePath(link.startsWith('/') ? link : `${path}/../${link}`)];
      if (text !== undefined) files[path] = text;
    }

    const attributes: Record<string, FileAttributes> = {
      ...readImageAttributes(content.env ?? {}),
    };

    for (const [path] of args.join(' ').matchAll(/(?<=^|\s)(\/[\w.-]+)+/g)) {
      const changed =
        disk.realPath(root + path) === root + path ? disk.attributes(root + path) : {};
      if (Object.keys(changed).length > 0) attributes[path] = { ...attributes[path], ...changed };
    }

    const env = { ...content.env, [attributesVariable]: JSON.stringify(attributes) };
    return { ...content, env, files };
  } finally {
    if (shell.exit === undefined) shell.signal('SIGKILL');
    for (const folder of [root, `${root}.removed`]) disk.remove(folder);
  }
}
