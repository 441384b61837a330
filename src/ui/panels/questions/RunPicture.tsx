// One of two compared runs: an embedded page that shows the moment chosen on their common time
// axis.
import { useEffect, useMemo, useRef } from 'react';
import { useStarted } from '../use-embed-started.ts';
import { usePage } from '../../store/use-page.ts';

interface RunPictureProps {
  readonly heading: string;
  /** The text after `#run=`. The run is replayed up to that link's moment, and shown at `atMs`. */
  readonly packed: string;
  readonly atMs: number;
}

export function RunPicture({ heading, packed, atMs }: RunPictureProps) {
  const page = usePage();
  const frame = useRef<HTMLIFrameElement>(null);
  const isStarted = useStarted(frame);
  const src = useMemo(() => {
    const { theme, language } = page.settings.state;
    const query = new URLSearchParams({
      embed: 'v1',
      start: 'now',
      controls: 'none',
      heading,
      theme,
      lang: language,
    });

    return `${page.address.pageUrl}?${query}#run=${packed}`;
  }, [page, heading, packed]);
  useEffect(() => {
    if (isStarted)
      frame.current?.contentWindow?.postMessage(
        { terrarium: 1, command: 'seek', atMs },
        location.origin,
      );
  }, [isStarted, atMs]);

  return <iframe ref={frame} src={src} title={heading} />;
}
