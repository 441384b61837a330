// A pod's count of requests, on its card. Only a lesson needs it there, since its pods are never roomy.
import { requestsIdOf, type PodRecord } from '#scene/record/records.ts';
import { useSay } from '../../../i18n/say.ts';
import { useLesson, useScene } from '../../../store/hooks/use-page.ts';
import { measure } from '../layout/wrap.ts';
import { podRequests } from '../texts.ts';
import css from './rows.module.css';

const padding = 16;

/** It shares the line of the pod's status, in a card of width `w`. */
export function CardRequests({ pod, w }: { readonly pod: PodRecord; readonly w: number }) {
  const say = useSay();
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const count = useScene((scene) =>
    isInLesson ? scene.requests.get(requestsIdOf(pod.id))?.answered : undefined,
  );
  if (count === undefined) return null;

  const text = [say(podRequests.answered({ count })), String(count)].find(
    (each) => measure(pod.status) + measure(each) + padding <= w,
  );

  return (
    <span className={css.cardRequests} data-requests="answered" aria-hidden="true">
      {text}
    </span>
  );
}
