// Breakpoints for the window's size. The style sheets repeat them.
import { useMediaQuery } from './media.ts';

/** Below this height in pixels, the usual bars would leave no room for the content. */
export const shortHeight = 500;

const wide = `(min-width: 900px) and (min-height: ${shortHeight}px)`;
const sideways = `(min-width: 560px) and (height < ${shortHeight}px)`;
const shortPhone = `(width < 900px) and (height < 760px), (height < ${shortHeight}px)`;

/** Whether the left column has larger type. */
export const isLarge = (): boolean =>
  matchMedia('(min-width: 1700px) and (min-height: 900px)').matches;
/** Whether the desktop layout fits. */
export const isWide = (): boolean => matchMedia(wide).matches;
/** Like `isWide`, for components. */
export const useIsWide = (): boolean => useMediaQuery(wide);
/** A phone on its side, or a laptop at 200%. The picture is beside the tabs. */
export const useIsSideways = (): boolean => useMediaQuery(sideways);
/** A phone without the room for a caption line. */
export const useIsShortPhone = (): boolean => useMediaQuery(shortPhone);
/** Whether the card, Files and the picture fit side by side. */
export const useHasThreeColumns = (): boolean => useMediaQuery('(min-width: 1240px)');
/** Whether Activity has room for only a few lines, as on a small laptop or a phone. */
export const useIsShort = (): boolean => useMediaQuery('(height < 780px), (width < 900px)');
