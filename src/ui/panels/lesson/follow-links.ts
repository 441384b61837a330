// Watches the address for links into the course. The code that opens them loads only when there is
// one.

/** Opens the lesson or the progress in the page's address, now and whenever it changes. */
export function followLessonLinks(): void {
  const look = (): void => {
    const [, kind, value = ''] =
      /^#(lesson|task|lesson-files|progress|replay)=(.*)$/.exec(location.hash) ?? [];
    if (kind !== undefined) void import('./links.ts').then(({ openLink }) => openLink(kind, value));
  };
  addEventListener('hashchange', look);
  look();
}
