// The Versions layer: each node's kubelet, and the images that each pod runs.
import { defineText } from '#text/text.ts';
import { quote, type Layer } from '../layer.ts';
import { shortImage } from '../../../record/names.ts';

export const versions: Layer = {
  title: defineText('map.versions.title', 'Versions')(),

  node({ object: { status } }) {
    const version = status?.nodeInfo?.kubeletVersion;
    return version ? [quote(`kubelet ${version}`, { version })] : [];
  },

  pod({ object: { spec } }) {
    const images = spec?.containers.map(({ image = '' }) => shortImage(image, 'digest')) ?? [];
    return images.map((image) => quote(image, { icon: 'container' }));
  },
};
