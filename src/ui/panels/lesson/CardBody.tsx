// The scrolling part of a lesson's card, below its heading.
import type { ComponentProps, ReactNode } from 'react';
import { useIsWide } from '../../design/wide.ts';
import css from './lesson.module.css';

interface Props extends ComponentProps<'div'> {
  readonly heading: ReactNode;
}

/** The heading stays in view, except on a phone, where the text needs all the space. */
export function CardBody({ heading, children, ...rest }: Props) {
  const isWide = useIsWide();
  return (
    <>
      {isWide && <div className={css.heading}>{heading}</div>}
      <div className={css.body} {...rest}>
        {!isWide && heading}
        {children}
      </div>
    </>
  );
}
