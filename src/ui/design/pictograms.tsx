// Icons for Kubernetes' components. They're 16 x 16, with one stroke width, and use the
// current text color.
import type { ReactNode } from 'react';

const shapes: Readonly<Record<string, ReactNode>> = {
  'kube-apiserver': <path d="M2 5h11M10.5 2.5 13 5l-2.5 2.5M14 11H3M5.5 8.5 3 11l2.5 2.5" />,
  etcd: (
    <>
      <ellipse cx="8" cy="3.8" rx="5" ry="2" />
      <path d="M3 3.800v8.400c0 1.1 2.2 2 5 2s5-.9 5-2V3.800M3 8c0 1.1 2.2 2 5 2s5-.9 5-2" />
    </>
  ),
  'kube-scheduler': <path d="M8 2v11M3 13V7h10v6" />,
  'kube-controller-manager': <path d="M13.5 8a5.5 5.5 0 1 1-2-4.2M12 1v3.2H8.8" />,
  kubectl: <path d="M2.5 4 7 8l-4.5 4M8.5 12.5H14" />,
  kubelet: <path d="M1.5 8.500h3l2-5 3 9 2-4h3" />,
  'kube-proxy': <path d="M2 8h4l3.500-4H14M6 8l3.500 4H14" />,
  containerd: <path d="M2 4h12v8H2zM5.5 6.5v3M8 6.5v3M10.5 6.5v3" />,
  pod: <path d="M8 1.5 14 4.7v6.6L8 14.5 2 11.3V4.7ZM2 4.7 8 8l6-3.3M8 8v6.5" />,
};

export const hasPictogram = (name: string): boolean => Object.hasOwn(shapes, name);

export function Pictogram({ of, size = 16 }: { readonly of: string; readonly size?: number }) {
  return (
    <svg
      width={size}
      height={size}
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.6"
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
      focusable="false"
    >
      {shapes[of]}
    </svg>
  );
}
