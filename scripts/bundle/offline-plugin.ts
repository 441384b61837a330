// The web app manifest, and a service worker that precaches the whole build.
// `src/ui/store/offline.ts` registers it when the reader asks for offline use.
import { VitePWA } from 'vite-plugin-pwa';

export const offlinePlugin = () =>
  VitePWA({
    injectRegister: false,
    includeManifestIcons: false,
    manifest: {
      name: 'Terrarium',
      short_name: 'Terrarium',
      theme_color: '#f5f6f2',
      background_color: '#f5f6f2',
      icons: [{ src: 'icon.png', sizes: '512x512', type: 'image/png' }],
    },
    workbox: {
      globPatterns: ['**/*.{html,js,css,svg,png,woff2,ttf,wasm}', 'assets/*.json'],
      // Monaco and the worker exceed the default of 2 MiB.
      maximumFileSizeToCacheInBytes: 8 * 1024 * 1024,
      // `?lesson=...` is the same file. We must not serve other paths on the host.
      ignoreURLParametersMatching: [/./],
      navigateFallback: null,
      clientsClaim: true,
    },
  });
