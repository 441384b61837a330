// The option without which an image holds only its picture.
import { defineTexts } from '#text/text.ts';
import { say } from '../../i18n/say.ts';
import { Checkbox } from './Checkbox.tsx';

export const imageTexts = defineTexts('includeRun', {
  label: 'Include the run, so that it reopens',
  pictureOnly: 'The file holds only what the preview shows.',
});

export function IncludeRun(props: {
  readonly checked: boolean;
  readonly disabled: boolean;
  readonly onToggle: (isOn: boolean) => void;
}) {
  return <Checkbox label={say(imageTexts.label())} {...props} data-include-run />;
}
