// The images that New version suggests: one that rolls out, and one that can't be pulled.
import { findMissingImage } from '#wire/images/missing-images.ts';

export interface NextImages {
  readonly working: string;
  readonly broken: string;
}

/** The next minor version, with the same variant: `1.27.3-alpine` becomes `1.28.0-alpine`. */
function nextTag(tag: string): string | undefined {
  const [, start, number, patch, variant] = /^(v?(?:\d+\.)?)(\d+)(\.\d+)?(-.*|)$/.exec(tag) ?? [];
  return number && `${start}${Number(number) + 1}${patch ? '.0' : ''}${variant}`;
}

export function nextImagesOf(image: string): NextImages {
  const [, repository, tag = ''] = /^(.*?)(?::([^:/@]+))?(?:@.*)?$/.exec(image) ?? [];
  const tags = [nextTag(tag), repository === 'nginx' ? '1.28' : 'v2'];
  const candidates = [
    findMissingImage(image)?.meant,
    ...tags.map((each) => each && `${repository}:${each}`),
  ];

  // The registry has every tag of most repositories, so those need a name that it lacks.
  const broken = `${repository}:broken`;
  return {
    working: candidates.find((each) => each && !findMissingImage(each)) ?? 'nginx:1.28',
    broken: findMissingImage(broken) ? broken : 'nonexistent',
  };
}
