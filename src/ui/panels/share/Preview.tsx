// An embedded page at its real size, scaled down to fit the dialog.
import { useLayoutEffect, useRef, useState, type Ref } from 'react';
import { useTranslation } from 'react-i18next';
import css from './share.module.css';

interface PreviewProps {
  readonly src: string;
  readonly width: number;
  readonly height: number;
  /**
   * Set by a recorder. The preview then ignores the pointer, so that no hover ends up in the
   * picture.
   */
  readonly frame?: Ref<HTMLIFrameElement>;
}

const maxHeight = 400;

export function Preview({ src, width, height, frame }: PreviewProps) {
  const { t } = useTranslation('panels');
  const box = useRef<HTMLDivElement>(null);
  const [scale, setScale] = useState(1);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) =>
      setScale((entry?.contentRect.width ?? width) / width),
    );
    if (box.current !== null) observer.observe(box.current);
    return () => observer.disconnect();
  }, [width]);
  return (
    <div
      ref={box}
      className={css.preview}
      style={{ aspectRatio: width / height, maxWidth: (maxHeight * width) / height }}
    >
      <iframe
        ref={frame}
        src={src}
        width={width}
        height={height}
        title={t('share.preview')}
        inert={frame !== undefined}
        style={{ scale }}
      />
    </div>
  );
}
