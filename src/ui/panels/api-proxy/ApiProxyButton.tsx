// Shows in the header that this page is connected to the API proxy, and opens the instructions for
// kubectl.
import { lazy, useState } from 'react';
import { Plug } from 'lucide-react';
import { useSay } from '../../i18n/say.ts';
import { IconButton } from '../../design/Button.tsx';
import { useApiProxy } from '../../store/hooks/use-page.ts';
import { Part } from '../../design/Part.tsx';
import { uiLabels } from '../../labels/ui.ts';

const ApiProxyDialog = lazy(() =>
  import('./ApiProxyDialog.tsx').then((module) => ({ default: module.ApiProxyDialog })),
);

export function ApiProxyButton() {
  const say = useSay();
  const link = useApiProxy((proxy) => proxy.link);
  const [open, setOpen] = useState(false);
  if (link === 'absent') return null;
  return (
    <>
      <IconButton
        label={`${say(uiLabels['apiProxy.title']())}: ${say(uiLabels[`apiProxy.${link}`]())}`}
        onClick={() => setOpen(true)}
        data-api-proxy={link}
      >
        <Plug size={16} style={link === 'joined' ? { color: 'var(--good)' } : {}} />
      </IconButton>
      {open && (
        <Part name="dialog" close={() => setOpen(false)}>
          <ApiProxyDialog close={() => setOpen(false)} />
        </Part>
      )}
    </>
  );
}
