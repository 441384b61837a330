// A hook for dialogs that show their own embedded page.
import { useEffect, useState, type RefObject } from 'react';
import type { SceneEvent } from '../store/embed-messages.ts';

/** Whether the scene in the frame has started. */
export function useStarted(frame: RefObject<HTMLIFrameElement | null>): boolean {
  const [isStarted, setStarted] = useState(false);
  useEffect(() => {
    const receive = ({ source, data }: MessageEvent<SceneEvent>): void => {
      if (source === frame.current?.contentWindow && data.event === 'state')
        setStarted(data.started);
    };

    addEventListener('message', receive);
    return () => removeEventListener('message', receive);
  }, [frame]);

  return isStarted;
}
