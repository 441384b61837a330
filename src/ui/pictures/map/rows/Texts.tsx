// The facts of a layer or an open row, in the lines into which the layout broke them.
import { Container, Database, FileText, KeyRound, Shield } from 'lucide-react';
import type { Segment } from '#scene/draw/map/layer.ts';
import { usePage } from '../../../store/hooks/use-page.ts';
import { colorOfWorkload } from '../content/colors.ts';
import type { Text } from '../layout/plan.ts';
import { colored } from '../../../design/colored.ts';
import css from './rows.module.css';

const icons = {
  container: Container,
  config: FileText,
  secret: KeyRound,
  volume: Database,
  policy: Shield,
};

function Bar({ segments }: { readonly segments: readonly Segment[] }) {
  const page = usePage();
  return (
    <span className={css.bar}>
      {segments.map(({ share, of }, at) => (
        <i
          key={at}
          data-part={typeof of === 'string' ? of : undefined}
          title={typeof of === 'string' ? undefined : of.name}
          style={{
            width: `${100 * share}%`,
            background: typeof of === 'string' ? undefined : `var(--${colorOfWorkload(page, of)})`,
          }}
        />
      ))}
    </span>
  );
}

export function Texts({ texts }: { readonly texts: readonly Text[] }) {
  const { scene } = usePage();
  return texts.map(({ whole, lines, tone, icon, showsIcon, bar, isStatus, version }, at) => {
    const Icon = showsIcon && icon && icons[icon];
    return (
      <span
        key={at}
        className={css.fact}
        title={lines.length > 1 ? whole : undefined}
        data-fact={isStatus ? 'status' : (icon ?? '')}
        data-tone={tone}
        data-version={version}
        style={version === undefined ? undefined : colored(scene.versionColor(version))}
      >
        {Icon && <Icon size={12} aria-hidden="true" />}
        {lines.map((line, index) => (
          <span key={index}>{line}</span>
        ))}
        {bar && <Bar segments={bar} />}
      </span>
    );
  });
}
