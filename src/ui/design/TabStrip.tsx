// The header of a tool with several open items: a closable tab for each, and the tool's own
// buttons.
import type { ReactNode } from 'react';
import { X } from 'lucide-react';
import css from './tab-strip.module.css';

interface Tab {
  readonly id: string;
  readonly title: string;
  /** If set, the tab shows a dot with this label. */
  readonly mark?: string | undefined;
}

interface Props {
  readonly label: string;
  readonly tabs: readonly Tab[];
  readonly shown: readonly (string | undefined)[];
  readonly choose: (id: string) => void;
  /** If omitted, tabs can't be closed. */
  readonly close: ((id: string) => void) | undefined;
  readonly closeLabel: (title: string) => string;
  readonly children: ReactNode;
}

const scrollTo = (tab: HTMLElement | null): void =>
  tab?.parentElement?.scrollTo({ left: tab.offsetLeft - 40 });

export function TabStrip({ label, tabs, shown, choose, close, closeLabel, children }: Props) {
  return (
    <ToolHead>
      <div className={css.tabs} translate="no" role="group" aria-label={label}>
        {tabs.map(({ id, title, mark }) => (
          <span
            key={id}
            className={css.tab}
            data-shown={shown.includes(id)}
            ref={id === shown[0] ? scrollTo : undefined}
          >
            <button
              type="button"
              aria-pressed={shown.includes(id)}
              title={mark}
              data-marked={mark !== undefined}
              onClick={() => choose(id)}
            >
              {title}
            </button>
            {close !== undefined && (
              <button type="button" aria-label={closeLabel(title)} onClick={() => close(id)}>
                <X size={13} aria-hidden="true" />
              </button>
            )}
          </span>
        ))}
      </div>
      {children}
    </ToolHead>
  );
}

/** The bar at the top of a tool. */
export function ToolHead({ children }: { readonly children: ReactNode }) {
  return <div className={css.head}>{children}</div>;
}
