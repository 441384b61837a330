// What a figure draws: its picture, and behind Options its parts and its layer.
import { useState, type ReactNode } from 'react';
import { ChevronDown } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { defineTexts } from '#text/text.ts';
import { layerNames } from '#scene/draw/map/focus.ts';
import * as layers from '#scene/draw/map/layers.ts';
import type { Attributes } from '#scripted/edit-script.ts';
import { limits, type Footage } from '#scripted/script.ts';
import { say } from '../../i18n/say.ts';
import menu from '../../design/menu.module.css';
import { useOptions } from './use-choices.ts';
import css from './post.module.css';
import share from './share.module.css';

const texts = defineTexts('figureDrawing', {
  picture: 'Picture',
  machines: 'Machines',
  apps: 'Apps',
  timeline: 'Timeline',
  options: 'Options',
  parts: 'Parts: {{names}}',
  all: 'all',
  layer: 'Layer',
});

const partTexts = defineTexts('figurePart', {
  'control-plane': 'control plane',
  'control-plane-box': 'control plane as one box',
  masters: 'masters',
  'api-server': 'API server',
  workers: 'workers',
  runtime: 'container runtime',
  requests: 'visitors',
});

/** What each picture can draw besides workloads. */
const fixedParts = {
  machines: [
    'control-plane-box',
    'control-plane',
    'masters',
    'kubectl',
    'etcd',
    'api-server',
    'workers',
    'kubelet',
    'kube-proxy',
    'runtime',
  ],
  apps: [],
  timeline: ['requests', 'workers', 'control-plane'],
};
type View = keyof typeof fixedParts;
const views = Object.keys(fixedParts) as View[];

const wordsOf = (text = ''): readonly string[] => text.match(/[^\s,]+/g) ?? [];
const listOf = (names: readonly string[]) => names.slice(-limits.names).join(' ') || undefined;
const labelOf = (name: string): string =>
  Object.hasOwn(partTexts, name) ? say(partTexts[name as keyof typeof partTexts]()) : name;

interface DrawingProps {
  readonly attributes: Attributes;
  readonly footage: Footage | undefined;
  /** What a draft would draw in each picture. */
  readonly drafted: Partial<Record<View, Attributes>> | undefined;
  readonly onChange: (changes: Attributes) => void;
  /** Further options. */
  readonly children: ReactNode;
}

export function DrawingControls({
  attributes,
  footage,
  drafted,
  onChange,
  children,
}: DrawingProps) {
  const [{ areOptionsOpen = false }, setOptions] = useOptions();
  const { show, highlight, layer, lanes } = attributes;
  const view = views.find((each) => each === attributes['view']) ?? 'machines';
  const workloads = Object.keys(footage?.colors ?? {}).map((id) => id.replace(/^default\//, ''));
  const [left, setLeft] = useState<Partial<Record<View, Attributes>>>({});

  // Only workloads are in every picture. The rest comes back with the picture that had it.
  const attributesFor = (next: View): Attributes => ({
    view: next === 'machines' ? undefined : next,
    show: listOf(wordsOf(show).filter((name) => workloads.includes(name))),
    highlight: undefined,
    layer: undefined,
    lanes: undefined,
    ...(left[next] ?? drafted?.[next]),
  });

  const chooseView = (next: View) => {
    setLeft({ ...left, [view]: { show, highlight, layer, lanes } });
    onChange(attributesFor(next));
  };

  const isTimeline = view === 'timeline';
  const chooseParts = (names: readonly string[]) => {
    const lit = wordsOf(highlight).filter(
      (name) => names.includes(name) || !workloads.includes(name),
    );
    onChange(
      isTimeline ? { lanes: listOf(names) } : { show: listOf(names), highlight: listOf(lit) },
    );
  };

  return (
    <>
      <div role="group" aria-label={say(texts.picture())} className={share.switch}>
        {views.map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === view}
            onClick={() => name !== view && chooseView(name)}
            data-figure-view={name}
          >
            {say(texts[name]())}
          </button>
        ))}
      </div>
      <button
        type="button"
        className={share.link}
        aria-expanded={areOptionsOpen}
        onClick={() => setOptions({ areOptionsOpen: !areOptionsOpen })}
        data-figure-options
      >
        {say(texts.options())}
        <ChevronDown size={14} aria-hidden="true" />
      </button>
      {areOptionsOpen && (
        <div className={css.drawing}>
          <PartsMenu
            known={[
              ...workloads.map((id) => (isTimeline ? id.replace(/.*\//, '') : id)),
              ...fixedParts[view],
            ]}
            named={wordsOf(isTimeline ? lanes : show)}
            brings={isTimeline ? () => [] : partsBroughtBy}
            onChange={chooseParts}
          />
          {view === 'machines' && (
            <select
              aria-label={say(texts.layer())}
              value={layer ?? 'status'}
              onChange={({ target: { value } }) =>
                onChange({ layer: value === 'status' ? undefined : value })
              }
              data-figure-layer
            >
              {layerNames.map((name) => (
                <option
                  key={name}
                  value={name}
                >{`${say(texts.layer())}: ${say({ ...layers }[name].title)}`}</option>
              ))}
            </select>
          )}
          {children}
        </div>
      )}
    </>
  );
}

/** The other parts that the map draws for this one. */
function partsBroughtBy(name: string): readonly string[] {
  if (name === 'control-plane') return ['masters', 'kubectl', 'etcd', 'api-server'];
  if (name === 'control-plane-box') return ['etcd', 'api-server'];
  if (name === 'kubectl') return ['api-server'];
  if (['etcd', 'api-server', 'scheduler', 'controller-manager'].includes(name)) return ['masters'];
  return name === 'masters' || name === 'workers' ? [] : ['workers'];
}

interface PartsProps {
  readonly brings: typeof partsBroughtBy;
  readonly known: readonly string[];
  /** None means all of them. */
  readonly named: readonly string[];
  readonly onChange: (names: readonly string[]) => void;
}

/** The page's `Menu` would lie outside the dialog, which doesn't let it scroll. */
function PartsMenu({ known, named, brings, onChange }: PartsProps) {
  const chosen = named.length === 0 ? known : named;
  const isImplied = (name: string) =>
    !named.includes(name) && chosen.some((other) => brings(other).includes(name));
  const names = named.map(labelOf).join(', ') || say(texts.all());

  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger className={css.parts} data-figure-parts>
        <span>{say(texts.parts({ names }))}</span>
        <ChevronDown size={14} aria-hidden="true" />
      </DropdownMenu.Trigger>
      <DropdownMenu.Content
        className={menu.menu}
        align="start"
        sideOffset={4}
        collisionPadding={24}
        loop
      >
        {[...new Set([...known, ...named])].map((name) => (
          <DropdownMenu.CheckboxItem
            key={name}
            className={menu.item}
            checked={chosen.includes(name) || isImplied(name)}
            disabled={isImplied(name)}
            onCheckedChange={(isOn) =>
              onChange(isOn ? [...chosen, name] : chosen.filter((each) => each !== name))
            }
            data-part={name}
          >
            <span translate="no">{labelOf(name)}</span>
            <DropdownMenu.ItemIndicator aria-hidden="true">✓</DropdownMenu.ItemIndicator>
          </DropdownMenu.CheckboxItem>
        ))}
      </DropdownMenu.Content>
    </DropdownMenu.Root>
  );
}
