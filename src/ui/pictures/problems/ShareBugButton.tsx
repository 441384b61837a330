// The button beside a bug in Terrarium. It opens Share, whose link reproduces the bug.
import { defineTexts } from '#text/text.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { usePage } from '../../store/hooks/use-page.ts';

const texts = defineTexts('shareBug', {
  label: 'Get a link to reproduce it',
});

export function ShareBugButton() {
  const page = usePage();
  const say = useSay();
  if (page.address.embed !== undefined) return null;

  return (
    <Button onClick={() => page.view.openDialog('share-link')} data-share-bug>
      {say(texts.label())}
    </Button>
  );
}
