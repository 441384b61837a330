// Compares etcd clusters of three, four and five members. The reader chooses how many fail.
import { useState } from 'react';
import { defineTexts } from '#text/text.ts';
import { Button } from '../../../design/Button.tsx';
import { useSay } from '../../../i18n/say.ts';
import { Mark, PowerSign } from '../parts.tsx';
import css from './quorum.module.css';

const texts = defineTexts('quorum', {
  failed: 'Try it. Members that fail:',
  size: '{{size}} members',
  half: 'half',
  kept: '{{up}} of {{size}} is more than half',
  lost: '{{up}} of {{size}} isn’t a majority',
});

const sizes = [3, 4, 5];
const failures = [0, 1, 2, 3];

function Cluster({ size, up }: { readonly size: number; readonly up: number }) {
  const say = useSay();
  const hasQuorum = up > size / 2;
  return (
    <li className={css.cluster} data-quorum={hasQuorum}>
      <b>{say(texts.size({ size }))}</b>
      <span className={css.members} aria-hidden="true">
        {Array.from({ length: size }, (_, at) => (
          <i key={at} data-up={at < up}>
            {at < up ? 'etcd' : <PowerSign />}
          </i>
        ))}
        <small>{say(texts.half())}</small>
      </span>
      <span>
        <Mark state={hasQuorum ? 'passed' : 'refused'} />{' '}
        {say((hasQuorum ? texts.kept : texts.lost)({ up, size }))}
      </span>
    </li>
  );
}

export function Quorum() {
  const say = useSay();
  const [failed, setFailed] = useState(0);
  return (
    <div className={css.quorum}>
      <p>
        {say(texts.failed())}
        {failures.map((count) => (
          <Button
            key={count}
            kind={count === failed ? 'primary' : 'plain'}
            aria-pressed={count === failed}
            onClick={() => setFailed(count)}
          >
            {count}
          </Button>
        ))}
      </p>
      <ul>
        {sizes.map((size) => (
          <Cluster key={size} size={size} up={size - failed} />
        ))}
      </ul>
    </div>
  );
}
