// Icons for Kubernetes' components. They're 16 x 16, with one stroke width, and use the
// current text color.
import type { ReactNode } from 'react';

const shapes: Readonly<Record<string, ReactNode>> = {
  'kube-apiserver': (
    <>
      <path d="M2 6.5 8 2.7l6 3.8M3.2 6.500v5M6.4 6.500v5M9.6 6.500v5M12.8 6.500v5M2 13.500h12" />
    </>
  ),
  etcd: (
    <>
      <ellipse cx="8" cy="3.8" rx="5" ry="2" />
      <path d="M3 3.800v8.400c0 1.1 2.2 2 5 2s5-.9 5-2V3.800M3 8c0 1.1 2.2 2 5 2s5-.9 5-2" />
    </>
  ),
  'kube-scheduler': (
    <>
      <rect x="2.5" y="2.5" width="4.5" height="4.5" rx="1" />
      <rect x="9" y="9" width="4.5" height="4.5" rx="1" />
      <path d="M9 4.750h2.250v2.500M4.750 9v2.250h2.5" />
    </>
  ),
  'kube-controller-manager': (
    <>
      <path d="M13 8a5 5 0 0 1-8.8 3.200M3 8a5 5 0 0 1 8.8-3.2" />
      <path d="M12.2 2v3h-3M3.8 14v-3h3" />
    </>
  ),
  kubelet: <path d="M1.5 8.500h3l2-5 3 9 2-4h3" />,
  'kube-proxy': <path d="M2 8h4l3.500-4H14M6 8l3.500 4H14" />,
  containerd: <path d="M8 2l5.200 3v6L8 14l-5.200-3V5zM2.800 5 8 8l5.200-3M8 8v6" />,
};

export function Pictogram({ of, size = 16 }: { readonly of: string; readonly size?: number }) {
  return (
    <svg
      width={size}
      height={size}
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.3"
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
      focusable="false"
    >
      {shapes[of]}
    </svg>
  );
}
