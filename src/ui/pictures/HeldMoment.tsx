// The key moment of the learner's last action, as a still picture with its sentence.
import { ArrowLeft, Pause } from 'lucide-react';
import { defineTexts } from '#text/text.ts';
import type { KeyMoment } from '#scene/key-moment.ts';
import { Button, IconButton } from '../design/Button.tsx';
import { Marked } from '../design/Marked.tsx';
import { useSay } from '../i18n/say.ts';
import { tell } from '../store/commands/story-navigation.ts';
import { usePage } from '../store/hooks/use-page.ts';
import { fitCloseUp } from './fit-close-up.ts';
import { Words } from '../design/Words.tsx';
import css from './held-moment.module.css';
import { PageCloseUp } from './PageCloseUp.tsx';

const texts = defineTexts('heldMoment', {
  label: 'Key moment',
  now: 'Now',
  live: 'Back to the live view',
  explain: 'Explain',
});

interface Props {
  readonly moment: KeyMoment;
  readonly onClose: () => void;
}

export default function HeldMoment({ moment, onClose }: Props) {
  const { root, line, sentence, model, isLive } = moment;
  const page = usePage();
  const say = useSay();
  const label = say(isLive ? texts.now() : texts.label());
  return (
    <section className={css.held} aria-label={label} tabIndex={0} ref={fitCloseUp} data-key-moment>
      <header>
        <IconButton label={say(texts.live())} onClick={onClose} data-leave-close-up>
          <ArrowLeft size={16} />
        </IconButton>
        <p>
          <small>
            {!isLive && <Pause size={11} fill="currentColor" aria-hidden="true" />} {label}{' '}
            <code>
              <Words text={line} />
            </code>
          </small>
          <Marked text={say(sentence).replaceAll('**', '')} />
        </p>
        <Button onClick={() => tell(page, root)}>{say(texts.explain())}</Button>
      </header>
      <PageCloseUp model={model} />
    </section>
  );
}
