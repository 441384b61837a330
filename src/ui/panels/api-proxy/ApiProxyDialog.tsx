// Explains how to use the user's own kubectl with the cluster in this tab.
import { useSay } from '../../i18n/say.ts';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { useApiProxy } from '../../store/hooks/use-page.ts';
import { uiLabels } from '../../labels/ui.ts';
import css from '../share/share.module.css';

export function ApiProxyDialog({ close }: { readonly close: () => void }) {
  const say = useSay();
  const { link, kubeconfig, url, requests } = useApiProxy((proxy) => proxy);
  const lines = `export KUBECONFIG=${kubeconfig}\nkubectl get nodes\nkubectl create deployment hello --image=nginx --replicas=3`;
  return (
    <DialogFrame
      title={say(uiLabels['apiProxy.title']())}
      closeLabel={say(uiLabels['apiProxy.close']())}
      close={close}
      focusAfter="[data-api-proxy]"
    >
      <section className={css.part}>
        <p role="status">
          {link !== 'absent' && say(uiLabels[`apiProxy.${link}`]())}{' '}
          {link === 'joined' ? say(uiLabels['apiProxy.count']({ count: requests })) : ''}
        </p>
        {kubeconfig !== '' && (
          <>
            <p>{say(uiLabels['apiProxy.about']({ url }))}</p>
            <textarea
              className={css.text}
              aria-label={say(uiLabels['apiProxy.lines']())}
              readOnly
              rows={4}
              value={lines}
              data-api-proxy-lines
              onFocus={(event) => event.currentTarget.select()}
            />
          </>
        )}
        <p>{say(uiLabels['apiProxy.paused']())}</p>
      </section>
    </DialogFrame>
  );
}
