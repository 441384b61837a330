// The page's buttons: a text button, and an icon button with an accessible name.
import type { ButtonHTMLAttributes, ReactNode } from 'react';
import css from './button.module.css';

interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  readonly kind?: 'plain' | 'quiet' | 'primary' | 'danger';
  readonly children: ReactNode;
}
export function Button({ kind = 'plain', children, className, ...rest }: ButtonProps) {
  return (
    <button type="button" className={[css.button, className].join(' ')} data-kind={kind} {...rest}>
      {children}
    </button>
  );
}

interface IconButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  readonly label: string;
  readonly children: ReactNode;
}
export function IconButton({ label, children, className, ...rest }: IconButtonProps) {
  return (
    <button
      type="button"
      className={[css.icon, className].join(' ')}
      aria-label={label}
      title={label}
      {...rest}
    >
      {children}
    </button>
  );
}
