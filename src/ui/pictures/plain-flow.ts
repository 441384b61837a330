// Makes React Flow part of our picture for a screen reader. It has no props for this.

/** Its `ref`. It would be a second application inside ours, with an unnamed image for each edge. */
export function asPlainFlow(flow: HTMLElement | null): void {
  flow?.removeAttribute('role');
  flow?.querySelector('.react-flow__edges')?.setAttribute('aria-hidden', 'true');
}
