// Gives an element and its children a workload's colors.
import type { CSSProperties } from 'react';

/** Sets `--owner` for lines and `--owner-fill` for surfaces. `name` is from tokens.css, such as `owner-0`. */
export const colored = (name: string) =>
  ({ '--owner': `var(--${name})`, '--owner-fill': `var(--${name}-fill)` }) as CSSProperties;
