// A text field that hands its value on once the typing pauses, or when it loses the focus, or it or the page goes away.
import { useEffect, useRef, useState, type ChangeEvent } from 'react';

/** Returns the field's props. What was typed stays until `value` has changed too. */
export function useTyping(value: string, commit: (text: string) => void, pauseMs: number) {
  const [typed, setTyped] = useState<{ text: string; over: string; isFocused: boolean }>();
  const pending = useRef<() => void>(undefined);
  const [flush] = useState(() => () => {
    const run = pending.current;
    pending.current = undefined;
    run?.();
  });

  useEffect(() => {
    // In the capture phase, the text is in time for the page's last save.
    const listeners = new AbortController();
    for (const type of ['visibilitychange', 'pagehide'])
      addEventListener(type, flush, { capture: true, signal: listeners.signal });

    return () => {
      listeners.abort();
      flush();
    };
  }, [flush]);
  useEffect(() => {
    const timer = setTimeout(flush, pauseMs);
    return () => clearTimeout(timer);
  }, [typed, flush, pauseMs]);

  if (typed !== undefined && !typed.isFocused && typed.over !== value) setTyped(undefined);

  return {
    value: typed?.text ?? value,
    onChange: ({ target: { value: text } }: ChangeEvent<HTMLTextAreaElement>) => {
      pending.current = () => commit(text);
      setTyped({ text, over: value, isFocused: true });
    },
    onBlur: () => {
      flush();
      setTyped(typed && { ...typed, isFocused: false });
    },
  };
}
