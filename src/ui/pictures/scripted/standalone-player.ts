// The script inside a figure's HTML file. Its source is copied into that file, so it can't use
// anything outside its own body. `standalone.ts` writes the elements that it looks for.

/** Drives the drawings' CSS animations from one clock. `lastMs` is the time of the last frame. */
export function runPlayer(lastMs: number, playsByItself: boolean): void {
  const find = (id: string) => document.getElementById(id) as HTMLElement;
  const stops = [...find('stops').children].map((each) => ({
    fromMs: Number(each.getAttribute('data-from')),
    toMs: Number(each.getAttribute('data-to')),
    caption: each.textContent,
  }));
  const firstNumber = (find('stops') as HTMLOListElement).start;
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  let shownMs = 0;
  let stopIndex = -1;
  /** Set while it plays: the real time of the figure's start, and where it will pause. */
  let playing: { readonly startMs: number; readonly untilMs: number } | undefined;

  const showPlace = () => {
    const index = stops.findLastIndex(({ fromMs }) => fromMs <= shownMs);
    if (index === stopIndex) return;

    stopIndex = index;
    find('place').textContent = `${firstNumber + index} / ${firstNumber + stops.length - 1}`;
    find('caption').textContent = stops[index]?.caption ?? '';
    find('back').setAttribute('aria-disabled', String(index === 0));
    find('next').setAttribute('aria-disabled', String(index === stops.length - 1));
  };

  const showTime = () => {
    document.body.className = playing ? 'live playing' : 'live';
    for (const animation of document.getAnimations()) {
      // Keyframes are rounded, so aim a little past the start of the frame.
      animation.currentTime = shownMs + 15;
      if (playing) animation.play();
      else animation.pause();
    }

    showPlace();
  };

  /** Without `untilMs`, it pauses at `fromMs`. */
  const go = (fromMs: number, untilMs?: number) => {
    shownMs = fromMs;
    playing = untilMs === undefined ? undefined : { startMs: performance.now() - fromMs, untilMs };
    showTime();

    const own = playing;
    const follow = () => {
      if (own === undefined || own !== playing) return;

      shownMs = performance.now() - own.startMs;
      if (shownMs >= own.untilMs) return go(own.untilMs);

      showPlace();
      requestAnimationFrame(follow);
    };

    follow();
  };

  const step = (by: number) => {
    const stop = stops[stopIndex + by];
    if (stop === undefined) return;

    if (reducedMotion.matches) go(stop.toMs);
    else go(stop.fromMs, stop.toMs);
  };

  find('back').addEventListener('click', () => step(-1));
  find('next').addEventListener('click', () => step(1));
  find('play').addEventListener('click', () => {
    if (playing) go(shownMs);
    else go(shownMs < lastMs ? shownMs : 0, lastMs);
  });
  // The other drawing's animations begin when it's displayed.
  addEventListener('resize', showTime);
  go(0);

  const inView = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;

      inView.disconnect();
      if (shownMs === 0 && !playing) go(0, lastMs);
    },
    { threshold: 0.4 },
  );
  if (playsByItself && !reducedMotion.matches) inView.observe(find('drawings'));
}
