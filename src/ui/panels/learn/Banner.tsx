// A card at the top of Learn that offers one thing to do.
import type { ReactNode } from 'react';
import css from './learn.module.css';

interface Props {
  readonly about: ReactNode;
  readonly title: ReactNode;
  readonly children?: ReactNode;
}

export function Banner({ about, title, children, ...data }: Props) {
  return (
    <section className={css.banner} {...data}>
      <div>
        <small>{about}</small>
        <strong>{title}</strong>
      </div>
      {children}
    </section>
  );
}
