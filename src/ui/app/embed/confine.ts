// Keeps focus and scrolling inside the frame. `focus()` and `scrollIntoView()` cross the iframe
// boundary and scroll the surrounding article. Libraries (Monaco, Radix) call them too, so they are
// patched once here instead of at every call site.
export function confineFocusAndScroll(): void {
  const { focus } = HTMLElement.prototype;
  HTMLElement.prototype.focus = function (options) {
    if (document.hasFocus()) focus.call(this, { ...options, preventScroll: true });
  };

  Element.prototype.scrollIntoView = function () {
    let scroller = this.parentElement;
    while (scroller !== null && !/auto|scroll/.test(getComputedStyle(scroller).overflowY))
      scroller = scroller.parentElement;
    if (scroller === null) return;

    const [inner, outer] = [this.getBoundingClientRect(), scroller.getBoundingClientRect()];
    scroller.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
  };
}
