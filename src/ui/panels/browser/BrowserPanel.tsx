// A browser on the laptop. It opens what the cluster serves, and starts visitors, which send
// requests continuously.
import { useState } from 'react';
import { RotateCw } from 'lucide-react';
import { useTranslation } from '../../i18n/translate.ts';
import { Button, IconButton } from '../../design/Button.tsx';
import { ToolHead } from '../../design/TabStrip.tsx';
import { browserTerminal } from '../../store/terminal/terminal-store.ts';
import { useAnswer } from '../../store/connection/use-answer.ts';
import { LineToRun } from '../LineToRun.tsx';
import { sanitizeHtml } from './sanitize-html.ts';
import {
  followSite,
  lastVisit,
  nodeAddress,
  openSite,
  siteQuery,
  type Visit,
} from '../../store/commands/browser-requests.ts';
import { sitesOf, type Site } from '../../store/commands/sites.ts';
import { MakeService, useTargets, Visitors } from './Visitors.tsx';
import { useTerminal, usePage } from '../../store/use-page.ts';
import css from './browser.module.css';
import { defineText } from '#actions/text.ts';
import { say } from '../../i18n/say.ts';

const noForms = defineText('browser.no-forms', {
  en: 'Buttons and forms don’t work here. To send data, use curl -d in the terminal.',
  ko: '여기서는 버튼과 폼이 동작하지 않아요. 데이터를 보내려면 터미널에서 curl -d를 쓰세요.',
});

export function BrowserPanel() {
  const page = usePage();
  const { t } = useTranslation('desk');
  const sites = sitesOf(useAnswer(siteQuery) ?? [], nodeAddress(page));
  const visit = lastVisit(useTerminal((state) => state.entries[browserTerminal]) ?? []);
  const isLoading = useTerminal((state) => state.busy[browserTerminal] === true);
  // The typed address stays in the bar until the next request.
  const [typed, setTyped] = useState<{
    readonly text: string;
    readonly after: number | undefined;
  }>();
  const address =
    typed !== undefined && typed.after === visit?.id
      ? typed.text
      : (visit?.address ?? sites[0]?.address ?? '');
  const isEmpty = address.trim() === '';
  return (
    <form
      className={css.browser}
      onSubmit={(event) => {
        event.preventDefault();
        if (!isEmpty && !isLoading) page.errors.catch(openSite(page, address.trim()));
      }}
    >
      <ToolHead>
        <input
          className={css.address}
          aria-label={t('browser.address')}
          placeholder={t('browser.address')}
          value={address}
          list="browser-sites"
          onChange={({ target }) => setTyped({ text: target.value, after: visit?.id })}
          autoCapitalize="off"
          autoComplete="off"
          spellCheck={false}
        />
        <IconButton type="submit" label={t('browser.open')} disabled={isEmpty || isLoading}>
          <RotateCw size={15} />
        </IconButton>
        <Button
          disabled={isEmpty}
          title={t('browser.followLong')}
          onClick={() => page.errors.catch(followSite(page, address.trim()))}
        >
          {t('browser.follow')}
        </Button>
      </ToolHead>
      <datalist id="browser-sites">
        {sites.map((site) => (
          <option key={site.address} value={site.address}>
            {site.object}
          </option>
        ))}
      </datalist>
      <div className={css.page} aria-busy={isLoading} data-browser-page>
        {visit === undefined || isEmpty ? (
          <Sites sites={sites} />
        ) : (
          <Page visit={visit} isLoading={isLoading} />
        )}
      </div>
      <Visitors />
    </form>
  );
}

/** The start page: lists what can be opened, or explains how to set something up. */
function Sites({ sites }: { readonly sites: readonly Site[] }) {
  const page = usePage();
  const { t } = useTranslation('desk');
  const [target] = useTargets();
  const [, name, namespace, port = '80'] = /^(.*)\.([^.:]*)(?::(\d+))?$/.exec(target ?? '') ?? [];
  if (sites.length > 0)
    return (
      <ul className={`${css.text} ${css.sites}`}>
        {sites.map(({ address, object }) => (
          <li key={address}>
            <button type="button" onClick={() => page.errors.catch(openSite(page, address))}>
              {address}
            </button>{' '}
            {object}
          </li>
        ))}
      </ul>
    );
  return (
    <div className={css.text}>
      {target === undefined ? (
        <MakeService />
      ) : (
        <>
          <p>{t('browser.inside')}</p>
          <LineToRun
            machine="laptop"
            line={`kubectl port-forward -n ${namespace} service/${name} 8080:${port}`}
          />
        </>
      )}
    </div>
  );
}

function Page({
  visit: { status, isHtml, body, error },
  isLoading,
}: {
  readonly visit: Visit;
  readonly isLoading: boolean;
}) {
  const { t } = useTranslation('desk');
  if (status === undefined)
    return (
      <div className={css.text} role="status">
        <b>{t(isLoading ? 'browser.loading' : 'browser.noAnswer')}</b>
        <pre>{error}</pre>
      </div>
    );
  return (
    <>
      {(!status.startsWith('2') || body === '') && <p className={css.status}>{status}</p>}
      {isHtml ? (
        <>
          <iframe title={t('browser.page')} sandbox="" srcDoc={sanitizeHtml(body)} />
          {/<(form|button)\b/i.test(body) && (
            <small className={css.noForms}>{say(noForms())}</small>
          )}
        </>
      ) : (
        <pre className={css.text}>{body}</pre>
      )}
    </>
  );
}
