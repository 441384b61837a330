// Loads a component when it's first shown. React's `lazy` suspends once even if the code has arrived,
// and then keeps its fallback for 300 ms, which is too long for something that answers a click.
import { useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { loadTexts } from '../i18n/load-texts.ts';
import { currentLanguage } from '../i18n/set-up.ts';

/** The component draws `loading` meanwhile. Put it in a `Part`, which shows a failure to load. */
export function onDemand<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  loading?: ReactNode,
) {
  let loaded: { readonly View: ComponentType<Props> } | undefined;

  async function loadOnce() {
    // `startTexts` has reported translations that fail to load.
    const texts = loadTexts(currentLanguage(), 'page').catch(() => undefined);
    const [View] = await Promise.all([loaded?.View ?? load(), texts]);
    return (loaded ??= { View });
  }

  function OnDemand(props: Props) {
    const [shown, setShown] = useState(loaded);
    const [failure, setFailure] = useState<{ readonly error: unknown }>();
    useEffect(() => {
      loadOnce().then(setShown, (error: unknown) => setFailure({ error }));
    }, []);

    if (failure !== undefined) throw failure.error;
    return shown === undefined ? loading : <shown.View {...props} />;
  }

  /** If this fails, the component reports the error once it's shown. */
  OnDemand.preload = (): void => {
    loadOnce().catch(() => undefined);
  };

  /** Like `preload`, for a caller that must show the component without a blank frame. */
  OnDemand.whenLoaded = (): Promise<unknown> => loadOnce().catch(() => undefined);

  return OnDemand;
}
