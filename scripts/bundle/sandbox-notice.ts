// A Vite plugin that explains an empty frame. A sandbox without allow-same-origin makes our own
// modules cross-origin, so none of them loads unless the host sends CORS headers.
import type { Plugin } from 'vite';

const notice =
  "Terrarium can't start in this frame. Add allow-same-origin to its sandbox attribute. / " +
  '이 프레임에서는 Terrarium을 시작할 수 없어요. sandbox 속성에 allow-same-origin을 추가하세요.';

const script = `addEventListener('error', ({ target }) => {
  if (target.type === 'module' && origin === 'null' && parent !== window)
    document.body.textContent = ${JSON.stringify(notice)};
}, true);`;

export const sandboxNotice = (): Plugin => ({
  name: 'sandbox-notice',
  transformIndexHtml: () => [{ tag: 'script', children: script, injectTo: 'head' }],
});
